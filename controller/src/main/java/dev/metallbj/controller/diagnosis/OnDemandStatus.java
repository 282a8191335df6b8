package dev.metallbj.controller.diagnosis;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.collect.OnDemandWatches;
import dev.metallbj.controller.diagnosis.collect.SlimEvent;
import dev.metallbj.controller.diagnosis.collect.SnapshotCollector;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.render.OverviewTracker;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Opens a {@link StatusSession} on the first request, and closes it some time after the last. Any thread. */
public final class OnDemandStatus implements StatusSource, AutoCloseable {
    /** The page polls, and shows partial data in the meantime. */
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(2);

    /** Listing the statuses of 10,000 Services takes a while with a 100m CPU limit. The plugin waits 20 seconds. */
    private static final Duration COMMAND_TIMEOUT = Duration.ofSeconds(15);

    private final KubernetesClient client;
    private final SnapshotCollector collector;
    private final Supplier<OnDemandWatches> watches;
    private final String reopen;
    private final Duration linger;
    private final ScheduledExecutorService thread = WorkThreads.scheduledOnDemand("status-linger");

    // Guarded by this.
    private Optional<StatusSession> session = Optional.empty();
    private long lastRequest;
    private boolean isClosed;

    /**
     * Creates the status source without opening a session.
     *
     * @param watches starts new watches
     * @param reopen the command that forwards the page's port
     * @param linger how long the watches stay open after the last request
     */
    public OnDemandStatus(
            KubernetesClient client,
            SnapshotCollector collector,
            Supplier<OnDemandWatches> watches,
            String reopen,
            Duration linger) {
        this.client = client;
        this.collector = collector;
        this.watches = watches;
        this.reopen = reopen;
        this.linger = linger;
    }

    @Override
    public Overview overview(String revision) throws InterruptedException {
        return session().overview(revision, PAGE_TIMEOUT);
    }

    @Override
    public Diagnosis diagnose() throws InterruptedException {
        return session().diagnose(COMMAND_TIMEOUT);
    }

    @Override
    public Diagnosis diagnoseAtOnce() throws InterruptedException {
        return session().diagnoseAtOnce(PAGE_TIMEOUT);
    }

    @Override
    public ClusterSnapshot cached() {
        return collector.collect(_ -> OnDemandState.NOT_WATCHED);
    }

    @Override
    public Set<Topic> unloaded() {
        return collector.unloaded();
    }

    @Override
    public List<EventInfo> events(ServiceKey service) {
        try {
            return collector.isCutOff() ? List.of() : SlimEvent.list(client, service);
        } catch (KubernetesClientException e) {
            return List.of(); // the diagnosis reports a missing permission or an unreachable API server
        }
    }

    @Override
    public Optional<UnmanagedService> unmanaged(ServiceKey service) {
        return collector.unmanaged(service);
    }

    private synchronized StatusSession session() {
        if (isClosed) {
            throw new IllegalStateException("the controller is stopping");
        }
        lastRequest = System.nanoTime();
        if (session.isEmpty()) {
            String id = Integer.toString(ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE), Character.MAX_RADIX);
            session = Optional.of(new StatusSession(collector, watches.get(), new OverviewTracker(id, reopen)));
            closeIfIdle();
        }
        return session.orElseThrow();
    }

    private synchronized void closeIfIdle() {
        long remaining = linger.toNanos() - (System.nanoTime() - lastRequest);
        if (remaining > 0 && !isClosed) {
            var _ = thread.schedule(this::closeIfIdle, remaining, TimeUnit.NANOSECONDS);
        } else {
            session.ifPresent(StatusSession::close);
            session = Optional.empty();
        }
    }

    /** Returns whether the on-demand watches are open. */
    public synchronized boolean isWatching() {
        return session.isPresent();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        thread.shutdownNow();
        closeIfIdle();
    }
}
