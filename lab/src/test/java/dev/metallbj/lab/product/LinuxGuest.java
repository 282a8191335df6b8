package dev.metallbj.lab.product;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A User-Mode Linux guest that takes a node's place until the lab is closed. Its kernel has bonds, VLANs, Open vSwitch
 * and cgroup v2, which the machine's may lack. Its NICs are {@code vec0}, {@code vec1} and so on, one for each port of
 * the node. It sees the machine's files read-only, and can write to {@code /run}. Use from one thread.
 */
final class LinuxGuest implements AutoCloseable {
    /** System calls are slow in the guest. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(3);

    /** {@code guest-init.sh} prints this before the exit code of each command. */
    private static final String EXIT_MARKER = "guest-exit=";

    /** Opens the FIFO for writing too, so that it never ends. The kernel signals its process group when it exits. */
    private static final String LAUNCH_SCRIPT = "exec setsid \"$@\" <>\"$0\"";

    private final Queue<String> exitCodes = new ConcurrentLinkedQueue<>();
    private final Lab lab;
    private final LabNode node;
    private final Path console;
    private final Child kernel;

    /** Removes the node's addresses, bridges its cables to the guest, and waits until the guest has booted. */
    LinuxGuest(Lab lab, LabNode node, UnpackedPackages packages) {
        this.lab = lab;
        this.node = node;
        Host host = node.host();
        host.namespace().sysctl("ipv6/conf/all/disable_ipv6", "1");
        console = lab.run().directory().resolve("guest-console");
        Commands.run("mkfifo", console.toString());
        List<String> argv = new ArrayList<>(packages.command(List.of(
                "TMPDIR=" + lab.run().directory(),
                "sh",
                "-c",
                LAUNCH_SCRIPT,
                console.toString(),
                "linux.uml",
                "mem=768M",
                "rootfstype=hostfs",
                "rootflags=/",
                "ro",
                "quiet",
                "init=" + ProjectFiles.get("lab/devices/guest-init.sh"),
                "PACKAGES=" + packages.root(),
                "uml_dir=" + lab.run().directory(),
                "con=null",
                "con0=fd:0,fd:1")));
        for (int i = 0; i < host.ports().size(); i++) {
            argv.add("vec" + i + ":transport=tap,ifname=" + bridgeToTap(host, i));
        }
        kernel = lab.processes()
                .start(Command.of("guest", argv).in(host.namespace()).onLine(this::readExitCode));
        lab.run().onClose(this);
        awaitSuccess("the boot");
    }

    /** Returns the name of the new tap device. */
    private static String bridgeToTap(Host host, int index) {
        String port = host.ports().get(index).interfaceName();
        String tap = "tap" + index;
        String cable = "cable" + index;
        host.namespace()
                .ipBatch(List.of(
                        "addr flush dev " + port,
                        "link set " + port + " address 02:00:00:00:ff:0" + (index + 1),
                        "link add " + cable + " up type bridge mcast_snooping 0",
                        "tuntap add " + tap + " mode tap",
                        "link set " + tap + " master " + cable + " up",
                        "link set " + port + " master " + cable));
        return tap;
    }

    /**
     * Starts a component with the environment that {@link Lab} provides, and replaces the Pod of a speaker. The shell
     * variable {@code $controller} or {@code $speaker} then has the PID.
     *
     * @param launcher a command that replaces itself with its arguments, such as {@code ip netns exec NAME}
     */
    void start(ComponentProcess.Kind kind, String launcher, String... flags) {
        String name = kind.name().toLowerCase(Locale.ROOT);
        Map<String, String> environment = new HashMap<>(lab.apiServer().podEnvironment(lab.user(kind)));
        environment.put("METALLB_NAMESPACE", lab.namespace());
        environment.put("METALLB_POD_NAME", name);
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("JAVA_OPTS", "-Djna.tmpdir=/run");
        if (kind == ComponentProcess.Kind.SPEAKER) {
            node.deleteSpeakerPod(lab.namespace());
            node.addSpeakerPod(lab.namespace());
            environment.putAll(lab.gossip().environment(node));
            environment.put("METALLB_POD_NAME", node.speakerPod());
            environment.put("METALLB_NODE_NAME", node.name());
            // The guest has no network plugin to wait for.
            environment.put("METALLB_BOOT_DELAY", "0s");
        }
        environment.forEach((variable, value) -> run("export " + variable + "='" + value + "'"));
        run("%s '%s' %s & %s=$!".formatted(launcher, kind.startScript(), String.join(" ", flags), name));
    }

    private void readExitCode(String line) {
        int marker = line.indexOf(EXIT_MARKER);
        if (marker >= 0) {
            exitCodes.add(line.substring(marker + EXIT_MARKER.length()).strip());
        }
    }

    /**
     * Runs each line in the guest's shell, which keeps its variables between commands.
     *
     * @throws IllegalStateException if a command fails or times out; the message includes the end of the console
     */
    void run(String script) {
        for (String command : script.lines().toList()) {
            try {
                Files.writeString(console, command + "\n");
            } catch (IOException e) {
                throw new UncheckedIOException("cannot write to the guest's console", e);
            }
            awaitSuccess(command);
        }
    }

    private void awaitSuccess(String what) {
        Await.until(COMMAND_TIMEOUT, () -> !exitCodes.isEmpty() || !kernel.isAlive());
        String code = exitCodes.poll();
        if (!"0".equals(code)) {
            throw new IllegalStateException(what + (code == null ? " did not end" : " exited with " + code) + log());
        }
    }

    /** Returns whether the console's output contains the text. */
    boolean hasPrinted(String text) {
        return kernel.logTail(Integer.MAX_VALUE).contains(text);
    }

    /** Returns the end of the console's output, for a failure message. */
    String log() {
        return "\nthe guest's console ends with:\n" + kernel.logTail(40);
    }

    @Override
    public void close() {
        kernel.stop(Duration.ofSeconds(10));
    }
}
