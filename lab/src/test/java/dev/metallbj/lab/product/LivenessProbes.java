package dev.metallbj.lab.product;

import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.probe.Http;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Sends a kubelet's liveness probe to a component continuously until it is closed. Thread-safe. */
final class LivenessProbes implements AutoCloseable {
    private static final long PAUSE_MILLIS = 100;

    private final Namespace namespace;
    private final Duration timeout;
    private final List<Probe> probes = new CopyOnWriteArrayList<>();
    private final Thread thread;
    private volatile boolean isClosed;

    /**
     * A completed probe.
     *
     * @param outcome {@code 200}, another status with its reason, or the error
     */
    record Probe(String outcome, Duration took) {}

    private LivenessProbes(Namespace namespace, Duration timeout) {
        this.namespace = namespace;
        this.timeout = timeout;
        this.thread = Thread.ofPlatform().daemon().name("probes").start(this::run);
    }

    /** @param timeout the probe's {@code timeoutSeconds} */
    static LivenessProbes start(Namespace namespace, Duration timeout) {
        return new LivenessProbes(namespace, timeout);
    }

    private void run() {
        try {
            while (!isClosed) {
                long begin = System.nanoTime();
                String outcome = probe();
                probes.add(new Probe(outcome, Duration.ofNanos(System.nanoTime() - begin)));
                Thread.sleep(PAUSE_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String probe() {
        try {
            Http.Reply reply = Http.get(namespace, "http://127.0.0.1:17472/healthz", timeout, Map.of());
            return reply.status() == 200 ? "200" : reply.status() + " " + reply.body();
        } catch (IOException e) {
            return e.toString();
        }
    }

    int count() {
        return probes.size();
    }

    /** Returns the probes that a kubelet would count as failed. */
    List<Probe> failed() {
        return probes.stream()
                .filter(probe -> !probe.outcome.equals("200") || probe.took.compareTo(timeout) >= 0)
                .toList();
    }

    Duration longest() {
        return probes.stream().map(Probe::took).max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** Waits for the last probe to complete. */
    @Override
    public void close() {
        isClosed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
