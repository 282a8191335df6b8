package dev.metallbj.lab.network;

import dev.metallbj.lab.linux.CommandException;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.linux.KernelFeature;
import dev.metallbj.lab.linux.Libc;
import dev.metallbj.lab.run.Run;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A named network namespace (see ip-netns(8)), which is deleted when its run ends. Thread-safe. */
public final class Namespace {
    private static final Path SYSCTL = Path.of("/proc/sys/net");

    /** A new namespace copies these IPv4 settings from the host, where distributions and Docker change them. */
    private static final List<String> INHERITED_SETTINGS = List.of(
            "arp_announce", "arp_filter", "arp_ignore", "forwarding", "promote_secondaries", "proxy_arp", "rp_filter");

    private final String name;

    private Namespace(String name) {
        this.name = name;
    }

    /**
     * Creates {@code lab-RUN-SUFFIX} with its loopback interface up.
     *
     * @param suffix unique within the run
     */
    static Namespace create(Run run, String suffix) {
        Namespace namespace = new Namespace("lab-" + run.id() + "-" + suffix);
        run.records().namespace(namespace.name);
        Commands.run("ip", "netns", "add", namespace.name);
        namespace.resetInheritedSettings();
        namespace.ip("link", "set", "lo", "up");
        return namespace;
    }

    /** Restores the kernel's defaults, so that the lab behaves the same on every machine. */
    void resetInheritedSettings() {
        for (String setting : INHERITED_SETTINGS) {
            sysctl("ipv4/conf/all/" + setting, "0");
            sysctl("ipv4/conf/default/" + setting, "0");
        }
    }

    /** Removes all nftables rules and all interfaces except loopback. */
    void clear() {
        nft("flush ruleset\n");
        for (String link : links()) {
            try {
                ip("link", "delete", link);
            } catch (CommandException e) {
                // The kernel removes a veth pair asynchronously after its other namespace has been deleted.
                if (links().contains(link)) {
                    throw e;
                }
            }
        }
    }

    private List<String> links() {
        return ip("-brief", "link", "show")
                .lines()
                .map(line -> line.split("[@ ]", 2)[0])
                .filter(link -> !link.equals("lo"))
                .toList();
    }

    /** The name that {@code ip netns exec NAME} takes. */
    public String name() {
        return name;
    }

    /** Returns the file that refers to the namespace. */
    public Path file() {
        return Path.of("/run/netns", name);
    }

    /** A task that runs in a namespace and returns a result. */
    @FunctionalInterface
    public interface Task<T, E extends Exception> {
        /** Runs the task. */
        T run() throws E;
    }

    /**
     * Runs {@code task} in a new thread that has entered this namespace, and waits for it. A socket, channel or capture
     * that the task opens stays in the namespace, whichever thread uses it later.
     *
     * <p>The task must not start threads or use a pool that may start them (HttpClient, virtual threads, parallel
     * streams). Those threads would stay in the namespace, and unrelated code would then run on them.
     *
     * @throws E if the task throws it
     * @throws IllegalStateException if the namespace cannot be entered or the caller is interrupted; the interrupt flag
     *     stays set
     */
    @SuppressWarnings("unchecked") // the task throws only E or unchecked exceptions
    public <T, E extends Exception> T call(Task<T, E> task) throws E {
        Callable<T> inside = () -> {
            enter();
            return task.run();
        };
        FutureTask<T> future = new FutureTask<>(inside);
        // Use a new platform thread: setns(2) moves the kernel thread, so it must not be reused afterwards.
        Thread.ofPlatform().daemon().name(name).start(future);
        try {
            return future.get();
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a task ran in " + name, e);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            if (cause instanceof RuntimeException unchecked) {
                throw unchecked;
            }
            if (cause instanceof Error error) {
                throw error;
            }
            throw (E) cause;
        }
    }

    private void enter() {
        try {
            Libc.enterNetworkNamespace(file());
        } catch (IOException e) {
            throw new IllegalStateException("cannot enter " + this, e);
        }
    }

    /** Runs {@code ip} in this namespace, for example {@code ip("link", "show")}, and returns its output. */
    public String ip(String... arguments) {
        List<String> command = new ArrayList<>(List.of("ip", "-n", name));
        command.addAll(Arrays.asList(arguments));
        return Commands.run(command.toArray(String[]::new));
    }

    /**
     * Runs several {@code ip} commands, such as {@code link set eth0 up}, in one process. Stops at the first failure.
     */
    public void ipBatch(List<String> lines) {
        if (!lines.isEmpty()) {
            Commands.runWithInput(String.join("\n", lines) + "\n", "ip", "-n", name, "-batch", "-");
        }
    }

    /** Applies an nftables script in one transaction. */
    public void nft(String script) {
        KernelFeature.require(KernelFeature.NF_TABLES);
        Commands.runWithInput(script, "ip", "netns", "exec", name, "nft", "-f", "-");
    }

    /** Returns whether the kernel has a parameter, with a key as for {@link #sysctl}. */
    public boolean hasSysctl(String key) {
        return call(() -> Files.exists(SYSCTL.resolve(key)));
    }

    /**
     * Sets a kernel parameter of this namespace.
     *
     * @param key the path below {@code net}, such as {@code ipv4/conf/all/arp_ignore}
     */
    public void sysctl(String key, String value) {
        call(() -> {
            try {
                return Files.writeString(SYSCTL.resolve(key), value);
            } catch (IOException e) {
                throw new UncheckedIOException("net/" + key + " could not be set to " + value + " in " + name, e);
            }
        });
    }

    @Override
    public String toString() {
        return "network namespace " + name;
    }
}
