package dev.metallbj.lab.bench.assignment;

import dev.metallbj.config.IpRange;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.RequestCounts;
import dev.metallbj.lab.bench.fixture.AddressWatch;
import dev.metallbj.lab.bench.fixture.ManyServices;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Edits pools and observes the effect, through a Service watch and the API server's request counts. Not thread-safe.
 */
final class PoolEditObserver implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration OBSERVATION_TIME = Duration.ofSeconds(10);
    /** The controller has finished once it writes nothing for this long. */
    private static final Duration QUIET_PERIOD = Duration.ofSeconds(3);

    private static final double NANOS_PER_SECOND = 1e9;

    private final LocalApiServer server;
    private final String namespace;
    private final AddressWatch watch;

    /**
     * The effect of an edit.
     *
     * @param seconds the time from the request to the last status write
     * @param statusWrites the requests that wrote a Service, including rejected ones
     * @param events the requests that wrote an Event
     */
    record Outcome(double seconds, long statusWrites, long events) {}

    PoolEditObserver(Lab lab) {
        this.server = lab.apiServer();
        this.namespace = lab.namespace();
        this.watch = new AddressWatch(lab.kubernetes(), ManyServices.NAMESPACE);
    }

    /** Returns the number of Services that have an IP. */
    int count() {
        return watch.count();
    }

    /** Returns the number of Services that have an IP in the range. */
    int count(IpRange range) {
        return watch.count(range);
    }

    /**
     * Waits until the condition holds and the writes have stopped.
     *
     * @throws IllegalStateException after 5 minutes
     */
    void settle(BooleanSupplier condition) {
        await(condition);
        awaitQuiet();
    }

    /**
     * Applies a pool, and measures until the condition holds and the writes have stopped.
     *
     * @param addresses the comma-separated entries of {@code spec.addresses}
     */
    Outcome edit(String pool, boolean autoAssign, String addresses, BooleanSupplier condition) {
        RequestCounts before = server.requests();
        long begin = System.nanoTime();
        apply(pool, autoAssign, addresses);
        await(condition);
        double seconds = (System.nanoTime() - begin) / NANOS_PER_SECOND;
        awaitQuiet();
        return outcome(seconds, before);
    }

    /** Applies a pool that should have little or no effect, and counts the writes of the next 10 s. */
    Outcome edit(String pool, boolean autoAssign, String addresses) {
        RequestCounts before = server.requests();
        apply(pool, autoAssign, addresses);
        Await.pause(OBSERVATION_TIME);
        return outcome((double) OBSERVATION_TIME.toSeconds(), before);
    }

    private Outcome outcome(double seconds, RequestCounts before) {
        RequestCounts counts = server.requests().since(before);
        return new Outcome(seconds, AssignmentTimer.statusWrites(counts), AssignmentTimer.events(counts));
    }

    private void apply(String pool, boolean autoAssign, String addresses) {
        server.manifests().applyText("""
                        apiVersion: metallb.io/v1beta1
                        kind: IPAddressPool
                        metadata: {name: %s}
                        spec: {autoAssign: %s, addresses: [%s]}
                        """.formatted(pool, autoAssign, addresses), namespace, Map.of());
    }

    private void await(BooleanSupplier condition) {
        Await.require(
                POLL_INTERVAL,
                TIMEOUT,
                condition,
                () -> watch.count() + " Services have an address; " + server.requests());
    }

    private void awaitQuiet() {
        Await.settled(QUIET_PERIOD, TIMEOUT, () -> {
            RequestCounts counts = server.requests();
            return AssignmentTimer.statusWrites(counts) + AssignmentTimer.events(counts);
        });
    }

    @Override
    public void close() {
        watch.close();
    }
}
