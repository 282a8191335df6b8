package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The controller's only source of EndpointSlices, which the metrics and the diagnosis share. It watches them only while
 * it has a user. If RBAC allows {@code list} but not {@code watch}, it polls. Any thread.
 */
public final class EndpointWatch implements AutoCloseable {
    /** A LoadBalancer Service is never headless. */
    public static final Selection<SlimEndpointSlice> SLICES =
            Selection.everywhere(SlimEndpointSlice.class).with("!service.kubernetes.io/headless");

    private record Running(ResourceFeed<SlimEndpointSlice> feed, EndpointIndex index, CountDownLatch attempted) {}

    private final KubernetesClient client;
    private final ScheduledExecutorService thread = WorkThreads.scheduledOnDemand("endpoint-lists");
    private final AtomicLong changes = new AtomicLong();
    private volatile Optional<Running> running = Optional.empty();

    // Guarded by this.
    private final Set<Object> users = new HashSet<>();
    private boolean isClosed;

    /** Creates the source without contacting the API server. */
    public EndpointWatch(KubernetesClient client) {
        this.client = client;
    }

    /** Starts the watch unless it is running, and keeps it open until this user is released. Does not block. */
    public synchronized void retain(Object user) {
        users.add(user);
        if (running.isEmpty() && !isClosed) {
            EndpointIndex index = new EndpointIndex(changes::incrementAndGet);
            Running started = new Running(
                    new ResourceFeed<>(client, SLICES, index, thread, () -> {}), index, new CountDownLatch(1));
            started.feed.start();
            thread.execute(started.attempted::countDown);
            running = Optional.of(started);
        }
    }

    /** Ends the watch and frees its data, unless it has another user. */
    synchronized void release(Object user) {
        users.remove(user);
        if (users.isEmpty()) {
            stop();
        }
    }

    private void stop() {
        running.ifPresent(current -> current.feed.close());
        running = Optional.empty();
    }

    /** Waits until the first list has succeeded or failed, or until the timeout. */
    void awaitFirstList(long nanos) throws InterruptedException {
        Optional<Running> current = running;
        if (current.isPresent()) {
            var _ = current.get().attempted.await(nanos, TimeUnit.NANOSECONDS);
        }
    }

    /** Returns whether {@link #get} has data. */
    public boolean isLoaded() {
        return running.filter(current -> current.index.isLoaded()).isPresent();
    }

    /** Returns the summary of a Service's EndpointSlices, or empty while they are unknown. */
    public Optional<EndpointInfo> get(ServiceKey service) {
        return running.flatMap(current -> current.index.get(service));
    }

    /** Returns a number that stays the same until a summary changes. */
    public long version() {
        return changes.get();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        stop();
        thread.shutdownNow();
    }
}
