package dev.metallbj.controller.service;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.SpeakerWatch;
import dev.metallbj.controller.lease.Leadership;
import dev.metallbj.controller.lease.Term;
import dev.metallbj.controller.pool.ConfigSource;
import dev.metallbj.controller.pool.OldConfigMap;
import dev.metallbj.controller.service.report.AllocatorMetrics;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.report.PendingServiceReporter;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.state.HomePlanner;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.controller.service.watch.LegacyConfigLookup;
import dev.metallbj.controller.service.watch.RelistTracker;
import dev.metallbj.controller.service.watch.ServiceEventSource;
import dev.metallbj.controller.service.write.ApiStatusWriter;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.runtime.metrics.Histogram;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.runtime.thread.WorkThreads;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects JOSDK to {@link AssignmentLoop}. JOSDK runs the watches and caches and reports changed Services on the
 * reconciler thread, and the loop decides and writes. JOSDK's writes, retries and finalizers are not used, because a
 * retry must not change the order in which pending Services are served.
 *
 * <p>A loop exists only during a leadership term, and starts from the stored statuses. A standby keeps its caches but
 * exposes no allocator metrics, which would be counted twice.
 */
public final class ServiceReconciler implements Reconciler<Service>, Leadership.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ServiceReconciler.class);

    /** The interval of the log line about pending Services, which is the only output while idle (behaviour 10). */
    private static final Duration PENDING_LINE = Duration.ofMinutes(10);

    /** Counting the pools once for many Services that change together. */
    private static final Duration MEASURE_AFTER = Duration.ofMillis(100);

    /**
     * How long a new leader waits for the Node and speaker caches, and for its watch to show the previous leader's last
     * write. After a released Lease, this takes milliseconds. After an expired Lease, that write ended at least a
     * second earlier.
     */
    private static final Duration CATCH_UP = Duration.ofSeconds(1);

    private static final Duration CATCH_UP_CHECK = Duration.ofMillis(5);

    /** From one Service among few to a first pass over 10,000. */
    private static final List<Duration> PASS_BOUNDS = List.of(
            Duration.ofMillis(1),
            Duration.ofMillis(5),
            Duration.ofMillis(20),
            Duration.ofMillis(100),
            Duration.ofMillis(500),
            Duration.ofSeconds(2),
            Duration.ofSeconds(10));

    /** The configuration in effect. */
    private record InForce(Config config, Map<String, Map<String, String>> namespaces) {}

    private final String lbClass;
    private final Duration gracePeriod;
    private final Duration homeCorrectionDelay;
    private final boolean annotationCopies;
    private final ReconcilerThread thread;
    private final ConfigSource<Service> configuration;
    private final SpeakerWatch speakers;
    private final LegacyConfigLookup missingPools;
    private final EventRecorder events;
    private final ClientMetrics clientMetrics;
    private final ThreadPoolExecutor requests;
    private final ServiceEventSource watched;
    private final RelistTracker gap;
    private final AllocatorMetrics allocatorMetrics;
    private final PendingServiceReporter pending;
    private final Histogram passes;
    private final TermListener listener;
    private volatile boolean deciding;
    private volatile Map<ServiceKey, String> rejectedWrites = Map.of();
    // From here on: the reconciler's thread only.
    private Optional<InForce> inForce = Optional.empty();
    private Optional<Map<IpAddress, String>> nodes = Optional.empty();
    private Optional<AssignmentLoop> loop = Optional.empty();
    private Optional<HomeMoveScheduler> corrections = Optional.empty();
    private boolean measuring;

    /**
     * Wires the parts. Nothing runs before JOSDK starts, and nothing is decided before a term begins.
     *
     * @param lbClass the value of {@code --lb-class}; empty for Services without a class
     * @param gracePeriod how long a Service keeps an IP that it could not be assigned now
     * @param homeCorrectionDelay how long a new leader waits before it moves home nodes
     * @param annotationCopies the value of {@code --annotation-copies}
     * @param speakers the inputs for choosing home nodes
     * @param oldConfiguration detects a legacy ConfigMap while there is no pool
     * @param listener is notified of leadership terms
     */
    public ServiceReconciler(
            String lbClass,
            Duration gracePeriod,
            Duration homeCorrectionDelay,
            boolean annotationCopies,
            ReconcilerThread thread,
            ConfigSource<Service> configuration,
            SpeakerWatch speakers,
            OldConfigMap oldConfiguration,
            EventRecorder events,
            Metrics metrics,
            ClientMetrics clientMetrics,
            TermListener listener) {
        this.lbClass = lbClass;
        this.gracePeriod = gracePeriod;
        this.homeCorrectionDelay = homeCorrectionDelay;
        this.annotationCopies = annotationCopies;
        this.listener = listener;
        this.thread = thread;
        this.configuration = configuration;
        this.speakers = speakers;
        this.missingPools = new LegacyConfigLookup(oldConfiguration::found, oldConfiguration::look, thread);
        this.events = events;
        this.clientMetrics = clientMetrics;
        this.requests = WorkThreads.onDemand("status-write", StatusWriteQueue.IN_FLIGHT + 1);
        this.watched = new ServiceEventSource(this::deleted, this::changedWhileDeleted);
        this.gap = new RelistTracker(thread, () -> loop.ifPresent(AssignmentLoop::hold), () -> {
            watched.startAgain();
            loop.ifPresent(AssignmentLoop::resume);
        });
        this.allocatorMetrics = new AllocatorMetrics(metrics);
        this.pending = new PendingServiceReporter(metrics);
        this.passes = metrics.histogram(
                        "metallb_controller_reconcile_duration_seconds",
                        "Time to process one change to a service or to the configuration, including its"
                                + " effects on other services",
                        PASS_BOUNDS)
                .series();
    }

    @Override
    public List<EventSource<?, Service>> prepareEventSources(EventSourceContext<Service> context) {
        watched.readFrom(context.getPrimaryCache());
        List<EventSource<?, Service>> sources = new ArrayList<>(configuration.eventSources(context));
        sources.add(watched);
        return sources;
    }

    @Override
    public UpdateControl<Service> reconcile(Service service, Context<Service> context) {
        clientMetrics.updated();
        // JOSDK's object can be older than the response to our last write, so the loop reads the latest state.
        ServiceKey key = ServiceViews.key(service);
        if (lacksPools() && service.getSpec().type().equals("LoadBalancer")) {
            missingPools.whenKnown(() -> changed(key));
        } else {
            changed(key);
        }
        return UpdateControl.noUpdate();
    }

    private void changed(ServiceKey service) {
        try {
            decide(current -> current.changed(service));
        } catch (RuntimeException unexpected) {
            clientMetrics.updateFailed();
            LOG.atError()
                    .addKeyValue("service", service.toString())
                    .setCause(unexpected)
                    .log("failed to process a Service");
        }
    }

    /**
     * JOSDK has read all caches: from now on the pools count, and a term may begin.
     *
     * @param done is called on the reconciler's thread
     */
    public void begin(Runnable done) {
        thread.execute(() -> {
            configuration.begin(this::configure);
            thread.every(
                    PENDING_LINE,
                    () -> loop.ifPresent(current -> {
                        pending.log(current.waiting(), current::words);
                        lookForOldConfiguration(current);
                    }));
            done.run();
        });
    }

    private void configure(Config config, Map<String, Map<String, String>> namespaces) {
        inForce = Optional.of(new InForce(config, namespaces));
        decideOnAll();
    }

    private void decideOnAll() {
        if (lacksPools()) {
            missingPools.whenKnown(this::putInForce);
        } else {
            putInForce();
        }
    }

    private void putInForce() {
        inForce.ifPresent(now -> decide(current -> current.configure(now.config(), now.namespaces())));
    }

    /** Whether this controller leads and has no pool to give addresses from. */
    private boolean lacksPools() {
        return loop.isPresent()
                && inForce.filter(now -> now.config().pools().isEmpty()).isPresent();
    }

    private void lookForOldConfiguration(AssignmentLoop waiting) {
        if (waiting.lacksPools()) {
            missingPools.lookLater(
                    () -> loop.ifPresent(current -> current.explainMissingPools(missingPools.oldConfigMap())));
        }
    }

    /** Only the leader decides. */
    private void decide(Consumer<AssignmentLoop> change) {
        loop.ifPresent(current -> {
            long begun = System.nanoTime();
            current.explainMissingPools(missingPools.oldConfigMap());
            change.accept(current);
            passes.observe(System.nanoTime() - begun);
            lookForOldConfiguration(current);
        });
    }

    /** Starts the term once the watch shows the previous leader's last write. Any thread; returns at once. */
    @Override
    public void begun(Term term, Optional<String> lastWrite) {
        long latest = System.nanoTime() + CATCH_UP.toNanos();
        thread.execute(() -> beginWhenCaughtUp(term, lastWrite, latest));
    }

    private void beginWhenCaughtUp(Term term, Optional<String> lastWrite, long latest) {
        if (term.isOver() || requests.isShutdown()) {
            return;
        }
        boolean caughtUp = nodes.isPresent()
                && speakers.announcers().isPresent()
                && (lastWrite.isEmpty() || watched.hasSeen(lastWrite.get()));
        if (!caughtUp && System.nanoTime() - latest < 0) {
            thread.after(CATCH_UP_CHECK, () -> beginWhenCaughtUp(term, lastWrite, latest));
            return;
        }
        AssignmentReporter report = new AssignmentReporter(events::record);
        rejectedWrites = report.rejectedWrites();
        // Each term gets a new loop, because the state of an earlier term is outdated.
        AssignmentLoop begun = new AssignmentLoop(
                lbClass,
                gracePeriod,
                annotationCopies,
                watched,
                new HomePlanner.ClusterInputs(
                        () -> nodes.isPresent() ? speakers.announcers() : Optional.empty(), watched::revision),
                thread,
                requests,
                new ApiStatusWriter(term),
                report,
                () -> ThreadLocalRandom.current().nextDouble(),
                this::measureSoon);
        loop = Optional.of(begun);
        nodes.ifPresent(begun::setNodes);
        begun.setOlderSpeakers(speakers.hasOlderSpeakers());
        if (gap.isOpen()) {
            begun.hold();
        }
        listener.begun(term);
        decideOnAll();
        corrections = Optional.of(new HomeMoveScheduler(thread, requests, speakers, begun, homeCorrectionDelay));
        deciding = true;
    }

    /** Whether a term has begun, with all statuses read, and is not over. Any thread. */
    public boolean leads() {
        return deciding;
    }

    /** The term is over: everything decided in it is dropped. Any thread; returns at once. */
    @Override
    public void ended(Term term) {
        thread.execute(() -> loop.ifPresent(ending -> {
            deciding = false;
            rejectedWrites = Map.of();
            ending.end();
            loop = Optional.empty();
            corrections.ifPresent(HomeMoveScheduler::end);
            corrections = Optional.empty();
            allocatorMetrics.show(Map.of());
            pending.clear();
            listener.ended();
        }));
    }

    /** Sets the node name for each node IP. Any thread; returns at once. */
    public void nodes(Map<IpAddress, String> addresses) {
        thread.execute(() -> {
            nodes = Optional.of(addresses);
            loop.ifPresent(current -> current.setNodes(addresses));
        });
    }

    /** The readiness, version or report of this node's speaker has changed. Any thread; returns at once. */
    public void speakerChanged(String node) {
        thread.execute(() -> {
            loop.ifPresent(current -> current.setOlderSpeakers(speakers.hasOlderSpeakers()));
            corrections.ifPresent(current -> current.reportChanged(node));
        });
    }

    /** Returns the listener that must be notified when all Services are relisted. */
    public Listings.Listener listings() {
        return gap;
    }

    /** All Services as last seen; none before the cache is there. Any thread. */
    public List<Service> services() {
        return watched.seen();
    }

    /** Returns the API server's message for each Service whose status update is being rejected. Any thread. */
    public Map<ServiceKey, String> rejectedWrites() {
        return rejectedWrites;
    }

    /** A Service as last seen. Any thread. */
    public Optional<Service> service(ServiceKey key) {
        return watched.isRead() ? watched.get(key) : Optional.empty();
    }

    /**
     * Sets the only listener for created, changed and deleted Services. It runs on the client's thread and must not
     * block.
     */
    public void follow(Consumer<ServiceKey> follower) {
        watched.follow(follower);
    }

    /**
     * Stops new writes, and waits up to {@code limit} until those in flight have finished and been reported.
     *
     * @return false if a write is still in flight
     */
    public boolean finish(Duration limit) throws InterruptedException {
        long end = System.nanoTime() + limit.toNanos();
        thread.execute(() -> {
            loop.ifPresent(AssignmentLoop::end);
            corrections.ifPresent(HomeMoveScheduler::end);
            requests.shutdown();
        });
        boolean done = requests.awaitTermination(limit.toNanos(), TimeUnit.NANOSECONDS);
        CountDownLatch told = new CountDownLatch(1);
        thread.execute(told::countDown); // after what the ended writes have queued
        done &= told.await(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
        if (!done) {
            LOG.atWarn().addKeyValue("waitedMs", limit.toMillis()).log("a write did not finish in time");
        }
        return done;
    }

    private void deleted(Service gone) {
        ServiceKey service = ServiceViews.key(gone);
        boolean hadAddress = gone.annotations().containsKey(ServiceAnnotations.ALLOCATED_FROM);
        thread.execute(() -> {
            clientMetrics.updated();
            gap.gone(hadAddress);
            decide(current -> current.deleted(service));
        });
    }

    private void changedWhileDeleted(ServiceKey service) {
        thread.execute(() -> {
            clientMetrics.updated();
            decide(current -> current.changed(service));
        });
    }

    private void measureSoon() {
        if (!measuring) {
            measuring = true;
            thread.after(MEASURE_AFTER, () -> {
                measuring = false;
                loop.ifPresent(this::measure);
            });
        }
    }

    private void measure(AssignmentLoop current) {
        SortedMap<String, PoolCounters> counters = current.counters();
        allocatorMetrics.show(counters);
        listener.counted(counters);
        pending.count(current.waiting());
    }
}
