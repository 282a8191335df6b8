package dev.metallbj.controller.service;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.Allocator.PoolChange;
import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.CorrectionRateLimiter;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.plan.Waiting;
import dev.metallbj.controller.service.plan.WaitingServices;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.report.PoolChoiceLog;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceEvent;
import dev.metallbj.controller.service.request.ServiceView;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.controller.service.state.HomePlan;
import dev.metallbj.controller.service.state.HomePlanner;
import dev.metallbj.controller.service.state.StoredStatePlanner;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.controller.service.watch.LatestServiceCache;
import dev.metallbj.controller.service.write.ConditionRefreshQueue;
import dev.metallbj.controller.service.write.StatusChange;
import dev.metallbj.controller.service.write.StatusWriteQueue;
import dev.metallbj.controller.service.write.StatusWriter;
import dev.metallbj.controller.service.write.WriteConflictDetector;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Executor;
import java.util.function.DoubleSupplier;
import java.util.stream.Stream;

/**
 * Reconciles Services during one leadership term, and owns that term's allocator. All methods are called on the
 * reconciler thread.
 *
 * <p>Nothing is decided before the first configuration. The loop then reads every status before it assigns any IP, so
 * no Service loses its IP in a restart.
 */
final class AssignmentLoop implements StatusWriteQueue.Owner {

    private final Allocator allocator;
    private final ServicePlanner planner;
    private final WaitingServices waiting = new WaitingServices();
    private final LatestServiceCache services;
    private final ReconcilerThread thread;
    private final StatusWriteQueue writes;
    private final PlanSubmitter planned;
    private final HomePlanner homes;
    private final StoredStatePlanner states;
    private final Set<ServiceKey> annotationRetries = new HashSet<>();
    private final ConditionRefreshQueue stale = new ConditionRefreshQueue();
    private final WriteConflictDetector contests = new WriteConflictDetector();
    private final AssignmentReporter report;
    private final Runnable afterwards;
    // The Services to reconcile, in order. Planning a Service can add more, which avoids recursion.
    private final SequencedSet<ServiceKey> agenda = new LinkedHashSet<>();
    // The times at which grace periods end.
    private final Set<Long> alarms = new HashSet<>();
    private boolean counting;
    private boolean held;
    private Phase phase = Phase.WITHOUT_CONFIGURATION;

    private enum Phase {
        /** Services are left alone. */
        WITHOUT_CONFIGURATION,
        /** The first pass over all Services. */
        FIRST_PASS,
        /** Every change is acted on. */
        RUNNING,
        /** The term is over: nothing is decided any more. */
        ENDED
    }

    /**
     * Creates a loop without a configuration.
     *
     * @param gracePeriod how long a Service keeps an IP that it could not be assigned now
     * @param annotationCopies whether to copy the home node and the address history into annotations
     * @param inputs the inputs for choosing home nodes
     * @param requests runs the blocking API requests
     * @param random a number from 0 (inclusive) to 1 (exclusive), for the jitter of retries
     * @param afterwards called when the allocator or the pending Services may have changed
     */
    AssignmentLoop(
            String lbClass,
            Duration gracePeriod,
            boolean annotationCopies,
            LatestServiceCache.Cache cache,
            HomePlanner.ClusterInputs inputs,
            ReconcilerThread thread,
            Executor requests,
            StatusWriter writer,
            AssignmentReporter report,
            DoubleSupplier random,
            Runnable afterwards) {
        this.allocator = new Allocator();
        this.planner = new ServicePlanner(allocator, lbClass, gracePeriod);
        this.homes = new HomePlanner(allocator, inputs);
        this.states = new StoredStatePlanner(allocator, annotationCopies);
        this.services = new LatestServiceCache(cache);
        this.thread = thread;
        this.writes = new StatusWriteQueue(thread, requests, writer, this, random);
        this.planned = new PlanSubmitter(writes, report);
        this.report = report;
        this.afterwards = afterwards;
    }

    /**
     * Applies new pools and reconciles every Service. Those with an IP come first, so that they keep it, and the others
     * follow in creation order. Returns at once if the change affects no pool, such as a namespace label that no pool
     * selects.
     *
     * @param namespaces every namespace with its labels
     */
    void configure(Config config, Map<String, Map<String, String>> namespaces) {
        if (phase == Phase.ENDED) {
            return;
        }
        PoolChange change = allocator.setPools(config.pools(), namespaces);
        homes.configure(config.pools(), change.lost());
        if (phase == Phase.RUNNING && !change.changed()) {
            return;
        }
        List<ServiceView> ours = ours();
        planner.adopt(ours);
        homes.adopt(ours);
        if (phase == Phase.WITHOUT_CONFIGURATION) {
            phase = Phase.FIRST_PASS;
        }
        ours.sort(ServicePlanner.ASSIGNED_FIRST);
        ours.forEach(service -> agenda.add(service.key()));
        reconcileAll();
    }

    /** Sets the node name for each node IP. No Service loses an IP as a result. */
    void setNodes(Map<IpAddress, String> nodes) {
        allocator.setNodes(nodes);
    }

    /** Records whether any speaker reads the home node only from the annotation. */
    void setOlderSpeakers(boolean present) {
        if (states.setOlderSpeakers(present) && phase == Phase.RUNNING) {
            ours().stream()
                    .filter(service -> service.state().home().isPresent())
                    .forEach(service -> agenda.add(service.key()));
            drainAgenda();
        }
    }

    /** Whether Services wait because there is no pool at all. */
    boolean lacksPools() {
        return phase == Phase.RUNNING && !allocator.hasPools() && !waiting.isEmpty();
    }

    /**
     * Updates the message for Services that are pending because there is no pool.
     *
     * @param oldConfigMap the legacy ConfigMap, if there is one
     */
    void explainMissingPools(Optional<String> oldConfigMap) {
        boolean news = planner.explainMissingPools(oldConfigMap);
        if (news && lacksPools()) {
            agenda.addAll(waiting.all());
            drainAgenda();
        }
    }

    private void reconcileAll() {
        if (!held) {
            drainAgenda();
            phase = Phase.RUNNING;
        }
    }

    /** A Service is new or has changed. */
    void changed(ServiceKey service) {
        if (held && phase != Phase.WITHOUT_CONFIGURATION) {
            agenda.add(service);
        } else if (phase == Phase.RUNNING) {
            process(service, true);
            drainAgenda();
        }
    }

    /**
     * Chooses the home node of this Service again.
     *
     * @param announcer the confirmed announcing node; empty if unknown
     */
    void correctHome(ServiceKey service, Optional<String> announcer) {
        if (services.latest(service).isPresent()) {
            homes.correct(service, announcer);
            changed(service);
        }
    }

    /** Returns the name of the Service's effective home node. */
    Optional<String> homeNode(ServiceKey service) {
        return services.latest(service).flatMap(Service::home).map(HomeNode::name);
    }

    /**
     * Returns the Services whose users asked for rebalancing. Call this once the speakers have had time to report;
     * later requests are handled at once.
     */
    List<ServiceKey> rebalanceRequests() {
        return homes.rebalanceRequests(ours());
    }

    /** Suspends decisions while the cache is incomplete. Changes are queued until {@link #resume}. */
    void hold() {
        held = true;
        services.forgetAnswers();
    }

    /** Decides on all that has come since {@link #hold}. */
    void resume() {
        held = false;
        if (phase != Phase.WITHOUT_CONFIGURATION) {
            reconcileAll();
        }
    }

    /** A Service is gone; its address is free at once. */
    void deleted(ServiceKey service) {
        services.forget(service);
        if (phase != Phase.WITHOUT_CONFIGURATION) {
            release(service);
            drainAgenda();
        }
    }

    /** Ends the loop permanently. A write that is in flight is still reported if it succeeds. */
    void end() {
        phase = Phase.ENDED;
        agenda.clear();
        writes.close();
    }

    @Override
    public void written(StatusChange change, StatusWriter.Outcome.Written answer) {
        services.learned(answer.service());
        report.written(change);
        answer.annotationsRejected().ifPresent(cause -> report.annotationsRejected(change, cause));
        if (!change.changesOnlyState() && contests.written(change, System.nanoTime())) {
            report.contested(change);
        }
    }

    @Override
    public void rejected(StatusChange change, String cause) {
        report.rejected(change, cause);
    }

    @Override
    public void outdated(Service latest) {
        services.learned(latest);
    }

    @Override
    public void reconcileAgain(ServiceKey service) {
        changed(service);
    }

    /** The counters of every pool, by name. */
    SortedMap<String, PoolCounters> counters() {
        return allocator.counters();
    }

    /** Returns the message of the Service's Assigned condition; empty if there is none. */
    String words(ServiceKey service) {
        return services.latest(service)
                .flatMap(ServiceViews::condition)
                .map(AssignedCondition::message)
                .orElse("");
    }

    WaitingServices waiting() {
        return waiting;
    }

    StatusWriteQueue writes() {
        return writes;
    }

    private List<ServiceView> ours() {
        List<ServiceView> ours = new ArrayList<>();
        for (Service service : services.all()) {
            ServiceView view = ServiceViews.of(service);
            if (planner.isOurs(view)) {
                ours.add(view);
            }
        }
        return ours;
    }

    private void drainAgenda() {
        if (held) {
            return;
        }
        do {
            while (!agenda.isEmpty()) {
                process(agenda.removeFirst(), false);
            }
            stale.take().forEach(service -> process(service, true));
        } while (!agenda.isEmpty());
        scheduleRefill();
        afterwards.run();
    }

    private void scheduleRefill() {
        if (!counting && !stale.isIdle()) {
            counting = true;
            thread.after(ConditionRefreshQueue.REFILL, () -> {
                counting = false;
                if (!writes.isClosed()) {
                    stale.refill();
                    drainAgenda();
                }
            });
        }
    }

    /** Reconciles a Service, unless it is not ours or must wait for a write or a conflict to end. */
    private void process(ServiceKey key, boolean urgent) {
        Optional<Service> latest = services.latest(key);
        if (latest.isEmpty()) {
            return; // The deletion arrives as an event of its own.
        }
        ServiceView request = ServiceViews.of(latest.get());
        if (writes.postponed(key)) {
            reserve(latest.get(), request);
        } else if (!planner.isOurs(request)) {
            release(key);
        } else if (!isPausedByConflict(key)) {
            reconcile(latest.get(), request, urgent);
        }
    }

    /**
     * Runs the whole flow for one Service. The write is asynchronous, and {@link #written} reports its result.
     *
     * @param urgent whether to write at once even if only the wording of the condition changes
     */
    private void reconcile(Service service, ServiceView request, boolean urgent) {
        long now = System.nanoTime();
        boolean firstPass = phase == Phase.FIRST_PASS;

        // 1. Allocate the IPs.
        Plan plan = plan(request);
        PoolChoiceLog.log(request, plan, allocator);

        // 2. Choose the home node, and decide what to store on the Service.
        HomePlan home = homes.plan(request, plan, now);
        agenda.addAll(home.followers());
        StoredStatePlanner.Decision stored = states.plan(request, plan, home, now);
        if (stored.retry()) {
            retryAnnotations(request.key());
        }

        // 3. Report annotations that have no effect.
        List<ServiceEvent> notices = Stream.concat(home.input().warning().stream(), stored.notice().stream())
                .toList();
        report.annotations(service, request, notices, firstPass);

        // 4. Write the status, or queue a rewording for later.
        stale.remove(request.key());
        if (!planned.carryOut(service, request, plan, stored.state(), urgent, firstPass)) {
            stale.add(request);
        }
    }

    /** Older speakers forget a home node two minutes after its annotation is removed, so it must be written again. */
    private void retryAnnotations(ServiceKey key) {
        if (annotationRetries.add(key)) {
            thread.after(CorrectionRateLimiter.WINDOW, () -> {
                annotationRetries.remove(key);
                changed(key);
            });
        }
    }

    private Plan plan(ServiceView view) {
        Plan plan = planner.plan(view, System.nanoTime());
        homes.follow(plan);
        agenda.addAll(waiting.after(view, plan));
        if (plan.waiting().isPresent() && plan.waiting().get() instanceof Waiting.ForReturn place) {
            reconcileAgainAt(place.until());
        }
        return plan;
    }

    /** Schedules a pass for the end of a grace period. All Services of one pool share one timer. */
    private void reconcileAgainAt(long time) {
        if (alarms.add(time)) {
            thread.after(Duration.ofNanos(time - System.nanoTime()), () -> {
                alarms.remove(time);
                if (phase != Phase.ENDED) {
                    agenda.addAll(waiting.overdue(System.nanoTime()));
                    drainAgenda();
                }
            });
        }
    }

    /** While another controller reverts our writes, an immediate write would only trigger the next revert. */
    private boolean isPausedByConflict(ServiceKey key) {
        long now = System.nanoTime();
        if (!contests.isPaused(key, now)) {
            return false;
        }
        contests.comeBack(key, now)
                .ifPresent(delay -> thread.after(delay, () -> {
                    contests.cameBack(key);
                    changed(key);
                }));
        return true;
    }

    /**
     * Reserves an IP for a pending Service whose write is in flight, because a younger Service could otherwise take it.
     * Nothing is written until the Service is reconciled again.
     */
    private void reserve(Service service, ServiceView view) {
        if (waiting.waiting(view.key()).isEmpty() || !planner.isOurs(view)) {
            return;
        }
        planned.reserve(service, plan(view));
    }

    private void release(ServiceKey key) {
        Plan plan = planner.forget(key);
        agenda.addAll(waiting.afterDeletion(plan));
        homes.follow(plan);
        homes.forget(key);
        writes.forget(key);
        planned.forget(key);
        stale.remove(key);
        contests.forget(key);
        report.forget(key);
    }
}
