package dev.metallbj.controller.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.pool.PoolConfiguration;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.state.HomePlanner;
import dev.metallbj.controller.service.thread.Scheduler;
import dev.metallbj.controller.service.watch.LatestServiceCache;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * One controller process of a {@link SimulatedCluster}. It runs the real assignment loop, and has a queue in each place
 * where a real process can lag. The cluster decides when each queue advances.
 */
final class SimulatedReplica implements LatestServiceCache.Cache, Scheduler {
    private static final int MAX_READS_PER_EVENT = 100_000;

    /** How long the manual promises that a new leader waits for its caches. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(60);

    final Deque<Runnable> serviceWatch = new ArrayDeque<>();
    final Deque<Runnable> poolWatch = new ArrayDeque<>();
    final Deque<Runnable> reconciler = new ArrayDeque<>();
    final Deque<Runnable> requests = new ArrayDeque<>();
    final Deque<Runnable> inAdmission = new ArrayDeque<>();
    Optional<AssignmentLoop> loop = Optional.empty();

    private final SimulatedCluster cluster;
    private final SortedMap<ServiceKey, Service> cache = new TreeMap<>();
    private PoolConfiguration pools;
    private final AssignmentReporter reporter;
    private boolean relisting;
    private long cachedRevision;
    private long processedRevision;
    private long unawaitedRevision;
    private int cachedPoolEdits;
    private int configuredPoolEdits;
    private int processedPoolEdits;
    private int reads;

    /** Starts a standby with complete caches. */
    SimulatedReplica(SimulatedCluster cluster) {
        this.cluster = cluster;
        reporter =
                new AssignmentReporter((about, type, reason, message) -> cluster.events.add(new SimulatedCluster.Event(
                        new ServiceKey(about.namespace(), about.name()), type.text(), reason.toString(), message)));
        cluster.services.all().forEach(service -> cache.put(ServiceViews.key(service), service));
        cachedRevision = cluster.services.revision();
        cachedPoolEdits = cluster.poolEdits();
        pools = cluster.configuration();
    }

    /** Acquires the Lease. */
    void lead() {
        long deadline = nanoTime() + CATCH_UP_TIMEOUT.toNanos();
        new CacheCatchUp(this, requests::add, () -> false, () -> {
                    long revision = cluster.services.revision();
                    int poolEdits = cluster.poolEdits();
                    return () -> cachedRevision >= revision && cachedPoolEdits >= poolEdits;
                })
                .start(() -> {
                    unawaitedRevision = nanoTime() >= deadline ? cluster.services.revision() : 0;
                    beginTerm();
                });
    }

    private void beginTerm() {
        processedRevision = cachedRevision;
        loop = Optional.of(new AssignmentLoop(
                cluster.lbClass,
                ServicePlanner.GRACE_PERIOD,
                cluster.annotationCopies,
                !cluster.isLeaseReleased,
                this,
                new HomePlanner.ClusterInputs(() -> cluster.announcers, () -> cachedRevision),
                then -> {
                    cluster.legacyConfigChecks++;
                    execute(() -> then.accept(cluster.legacyConfigMap));
                },
                this,
                this::send,
                cluster::write,
                reporter.forNextTerm(),
                () -> 0.5,
                () -> {}));
        cluster.invariants.termBegan();
        inLoop(current -> current.setOwnedAddresses(cluster.ownedAddresses()));
        if (relisting) {
            inLoop(AssignmentLoop::suspend);
        }
        configure(pools, cachedPoolEdits);
    }

    private void configure(PoolConfiguration configuration, int edits) {
        configuredPoolEdits = edits;
        processedPoolEdits = relisting ? processedPoolEdits : edits;
        inLoop(current -> current.configure(configuration));
    }

    /** Ends the loop, and cancels its requests. */
    void endTerm() {
        inLoop(AssignmentLoop::end);
        loop = Optional.empty();
        requests.clear();
        inAdmission.clear();
    }

    boolean isLeading() {
        return loop.isPresent();
    }

    private void send(Runnable request) {
        var known = new AllocationInvariants.Progress(processedRevision, processedPoolEdits, unawaitedRevision);
        Runnable received = () -> cluster.receive(request, known);
        if (cluster.admissionTime.isZero()) {
            requests.add(received);
            return;
        }
        inAdmission.add(received);
        cluster.after(cluster.admissionTime, () -> {
            if (inAdmission.remove(received)) {
                requests.add(received);
            }
        });
    }

    /** Queues the watch event for the current state of this Service. */
    void serviceStored(ServiceKey key) {
        Optional<Service> service = cluster.services.get(key);
        long revision = cluster.services.revision();
        serviceWatch.add(() -> {
            updateCache(key, service);
            cachedRevision = revision;
            execute(() -> processedRevision = Math.max(processedRevision, revision));
        });
    }

    /** Queues the watch event for the current state of the pools. */
    void poolsStored() {
        PoolConfiguration current = cluster.configuration();
        int edits = cluster.poolEdits();
        poolWatch.add(() -> {
            pools = current;
            cachedPoolEdits = edits;

            if (isLeading()) {
                execute(() -> configure(current, edits));
            }
        });
    }

    /** Queues the IPs of the nodes, the gateways and the API servers' certificates. */
    void ownedAddressesChanged() {
        execute(() -> inLoop(current -> current.setOwnedAddresses(cluster.ownedAddresses())));
    }

    /** Checks that no write with an unknown result keeps an IP from other Services. */
    void assertNoUnconfirmedWrite() {
        inLoop(current -> cache.forEach((key, service) -> assertEquals(
                List.of(), current.writes().sentIps(ServiceViews.of(service)), () -> key + " still blocks IPs")));
    }

    /** Replaces the outstanding watch events with a list, which has the Services in name order and deletions last. */
    void relist() {
        SortedMap<ServiceKey, Service> listed = new TreeMap<>();
        cluster.services.all().forEach(service -> listed.put(ServiceViews.key(service), service));
        long revision = cluster.services.revision();
        serviceWatch.clear();
        execute(() -> {
            relisting = true;
            inLoop(AssignmentLoop::suspend);
        });
        // The reconciler thread is idle, so it sees the start of the list before the response arrives.
        while (!reconciler.isEmpty()) {
            reconciler.remove().run();
        }
        listed.forEach((key, service) -> serviceWatch.add(() -> updateCache(key, Optional.of(service))));
        serviceWatch.add(() -> {
            for (ServiceKey key : new TreeSet<>(cache.keySet())) {
                if (!listed.containsKey(key)) {
                    updateCache(key, Optional.empty());
                }
            }
            cachedRevision = revision;
            execute(() -> {
                processedRevision = revision;
                relisting = false;
                processedPoolEdits = configuredPoolEdits;
                inLoop(AssignmentLoop::resume);
            });
        });
    }

    private void updateCache(ServiceKey key, Optional<Service> service) {
        Service before = service.isPresent() ? cache.put(key, service.get()) : cache.remove(key);
        if (!service.equals(Optional.ofNullable(before))) {
            reconcile(key);
        }
    }

    /** Queues an event for this Service. */
    void reconcile(ServiceKey key) {
        execute(() -> inLoop(current -> current.changed(key)));
    }

    private void inLoop(Consumer<AssignmentLoop> action) {
        reads = 0;
        loop.ifPresent(action);
    }

    @Override
    public Optional<Service> get(ServiceKey key) {
        assertTrue(reads++ < MAX_READS_PER_EVENT, "the Services keep waking each other");
        cluster.serviceRead();
        return Optional.ofNullable(cache.get(key));
    }

    @Override
    public List<Service> all() {
        return List.copyOf(cache.values());
    }

    @Override
    public void execute(Runnable task) {
        reconciler.add(task);
    }

    @Override
    public void after(Duration delay, Runnable task) {
        cluster.after(delay, () -> execute(task));
    }

    @Override
    public long nanoTime() {
        return cluster.nanoTime();
    }
}
