package dev.metallbj.lab.cluster;

import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.linux.ProcessId;
import dev.metallbj.lab.linux.Signal;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.process.Child;
import dev.metallbj.lab.process.Command;
import dev.metallbj.lab.process.Processes;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A node that runs containerd, kubelet and kube-proxy in its own network, mount, PID, UTS and cgroup namespaces. Power
 * it on and off from one thread at a time.
 */
public final class ClusterNode {
    private static final List<String> LOGS = List.of("containerd.log", "images.log", "kubelet.log", "kube-proxy.log");

    private final Host host;
    private final Processes processes;
    private final Path directory;
    private final Map<String, String> environment;
    private Child machine;
    private Instant poweredOnAt = Instant.EPOCH;

    private ClusterNode(Host host, Processes processes, Path directory, Map<String, String> environment) {
        this.host = host;
        this.processes = processes;
        this.directory = directory;
        this.environment = environment;
        this.machine = start();
    }

    /**
     * Powers on a new node. Its kubelet and kube-proxy wait for {@link #join}.
     *
     * @param index the node's position, from 0
     * @param pods the Pod address plan
     * @param binaries the directory of the Kubernetes binaries
     * @param images OCI archives, which are imported on each start
     */
    static ClusterNode start(
            Host host,
            int index,
            PodNetwork pods,
            Processes processes,
            Path binaries,
            List<Path> images,
            NodeTimers timers) {
        try {
            Path directory = Files.createDirectory(processes.run().directory().resolve(host.name()));
            Map<String, String> environment = new HashMap<>();
            environment.put("NODE_NETNS", host.namespace().file().toString());
            environment.put("NODE_CGROUP", NodeCgroups.create(processes.run(), host.name()));
            environment.put("NODE_NAME", host.name());
            environment.put("NODE_IP", host.addresses().ip());
            environment.put("NODE_FOLDER", directory.toString());
            environment.put("NODE_IMAGES", images.stream().map(Path::toString).collect(Collectors.joining(" ")));
            environment.put("REGISTRY", Registry.ADDRESS);
            environment.put("POD_RANGE", pods.range(index));
            environment.put("POD_GATEWAY", pods.gateway(index));
            environment.put("POD_RANGES", pods.ranges());
            environment.put("POD_DESTINATIONS", pods.defaultRoute());
            environment.put("KUBELET_TIMERS", timers.kubeletConfiguration);
            environment.put("KUBERNETES_PROGRAMS", binaries.toString());
            return new ClusterNode(host, processes, directory, environment);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create the directory of " + host, e);
        }
    }

    private Child start() {
        try {
            Files.deleteIfExists(imagesImported());
        } catch (IOException e) {
            throw new UncheckedIOException("the image import marker of " + host + " could not be removed", e);
        }
        poweredOnAt = Instant.now();
        String script = ProjectFiles.get("lab/cluster/node.sh").toString();
        return processes.start(Command.of(host.name(), List.of(script)).withEnvironment(environment));
    }

    /** Returns the user that a node's kubelet authenticates as. */
    static String user(String node) {
        return "system:node:" + node;
    }

    /** Provides the kubeconfigs that kubelet and kube-proxy are waiting for. */
    void join(LocalApiServer apiServer) {
        copyToNode("kubelet.kubeconfig", apiServer.kubeconfig(user(name())));
        copyToNode("kube-proxy.kubeconfig", apiServer.kubeconfig(LocalControlPlane.PROXY));
    }

    private void copyToNode(String name, Path file) {
        try {
            // Move the file atomically, because the node is polling for it.
            Path copy = Files.copy(file, directory.resolve("." + name), StandardCopyOption.REPLACE_EXISTING);
            Files.move(copy, directory.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(name + " could not be copied to " + host, e);
        }
    }

    /** Returns the marker file that the node creates after it has imported all images. */
    private Path imagesImported() {
        return directory.resolve("images-imported");
    }

    /** Waits until all images are imported. */
    void awaitImages(Duration limit) {
        Path done = imagesImported();
        if (!Await.until(limit, () -> Files.exists(done) || !machine.isAlive()) || !Files.exists(done)) {
            throw new IllegalStateException(
                    this + " has not imported its images within " + limit.toSeconds() + " s\n" + logTails());
        }
    }

    /** Returns the name of both the host and the Node object. */
    public String name() {
        return host.name();
    }

    /** Returns the node's host on the segment. */
    public Host host() {
        return host;
    }

    /** Returns when the node was last powered on. */
    Instant poweredOnAt() {
        return poweredOnAt;
    }

    /** Returns the host PID of the node's top process, for {@code nsenter}. Valid only while the node is on. */
    public long pid() {
        return machine.pid();
    }

    /** Returns whether the node is running. It stops when it is powered off or one of its daemons exits. */
    public boolean isOn() {
        return machine.isAlive();
    }

    /**
     * Signals the node's processes whose command line contains a word, bypassing the API server and the kubelet.
     *
     * @throws IllegalStateException if no process matches
     */
    public void signal(String word, Signal signal) {
        List<ProcessId> matches = ProcessHandle.of(machine.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .filter(process -> commandLine(process.pid()).contains(word))
                .flatMap(process -> ProcessId.of(process.pid()).stream())
                .toList();
        if (matches.isEmpty()) {
            throw new IllegalStateException("no process on " + this + " has \"" + word + "\" in its command line");
        }
        matches.forEach(process -> process.signal(signal));
    }

    /** Kills the kubelet, which the node then starts again. The containers keep running. */
    public void restartKubelet() {
        signal("--config=kubelet.yaml", Signal.KILL);
    }

    private static String commandLine(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
        } catch (IOException e) {
            return ""; // the process has exited
        }
    }

    /** Simulates a power failure: takes the link down, then kills all of the node's processes. */
    public void powerOff() {
        host.unplug();
        machine.kill();
    }

    /** Leaves the Node's addresses to a cloud controller from the next boot on, as k3s and RKE2 do. */
    public void useExternalCloudProvider() {
        environment.put("NODE_IP", "");
    }

    /** Lets the kubelet detect the node's IPv4 address from the next boot on, as it does without {@code --node-ip}. */
    public void detectAddress() {
        environment.put("NODE_IP", "0.0.0.0");
    }

    /** Boots the node again with the data on its disk. */
    public void powerOn() {
        host.plugIn();
        machine = start();
    }

    /** Returns the end of each daemon's log, for error messages. */
    String logTails() {
        StringBuilder tails = new StringBuilder(machine.logTail(5));
        for (String log : LOGS) {
            Path file = directory.resolve(log);
            if (Files.exists(file)) {
                tails.append("\nthe end of ").append(file).append(":\n").append(tail(file));
            }
        }
        return tails.toString();
    }

    private static String tail(Path file) {
        try {
            List<String> lines = Files.readAllLines(file);
            return String.join("\n", lines.subList(Math.max(0, lines.size() - 5), lines.size()));
        } catch (IOException e) {
            return e.toString();
        }
    }

    @Override
    public String toString() {
        return "node " + name();
    }
}
