package dev.metallbj.controller.service;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.allocator.PoolChange;
import dev.metallbj.controller.allocator.PoolCounters;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.RepeatedRequests;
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
 * Decides about Services in one term of leadership, and has the decisions carried out. Owner of the term's allocator; all methods are called on the
 * reconciler's thread.
 *
 * <p>Nothing is decided before the first configuration: then every status is taken into account first, and only then are addresses given out. So a
 * restart costs no Service its address.
 */
final class AssignmentLoop implements StatusWrites.Owner {

    private final Allocator allocator;
    private final ServicePlanner planner;
    private final WaitingServices waiting = new WaitingServices();
    private final KnownServices services;
    private final ReconcilerThread thread;
    private final StatusWrites writes;
    private final PlannedWrites planned;
    private final ServiceHomes homes;
    private final StoredStatePlanner states;
    private final Set<ServiceKey> annotationRetries = new HashSet<>();
    private final StaleConditions stale = new StaleConditions();
    private final Contests contests = new Contests();
    private final AssignmentReport report;
    private final Runnable afterwards;
    // Services to look at, in this order. Filled while one is planned, so that a chain of consequences needs no
    // recursion.
    private final SequencedSet<ServiceKey> agenda = new LinkedHashSet<>();
    // When Services are looked at again that keep for a while what they could not be given now.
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
     * Without a configuration yet.
     *
     * @param gracePeriod how long a Service keeps an IP that it could not be assigned now
     * @param annotationCopies whether to copy the home node and the address history into annotations
     * @param surroundings what homes are chosen by
     * @param requests runs what blocks
     * @param random from 0 (inclusive) to 1 (exclusive), for the jitter of retries
     * @param afterwards is called when allocator or waiting Services may have changed
     */
    AssignmentLoop(
            String lbClass,
            Duration gracePeriod,
            boolean annotationCopies,
            KnownServices.Cache cache,
            ServiceHomes.Surroundings surroundings,
            ReconcilerThread thread,
            Executor requests,
            StatusWriter writer,
            AssignmentReport report,
            DoubleSupplier random,
            Runnable afterwards) {
        this.allocator = new Allocator();
        this.planner = new ServicePlanner(allocator, lbClass, gracePeriod);
        this.homes = new ServiceHomes(allocator, surroundings);
        this.states = new StoredStatePlanner(allocator, annotationCopies);
        this.services = new KnownServices(cache);
        this.thread = thread;
        this.writes = new StatusWrites(thread, requests, writer, this, random);
        this.planned = new PlannedWrites(writes, report);
        this.report = report;
        this.afterwards = afterwards;
    }

    /**
     * Puts other pools in force, and looks at every Service: first those that have an address in their status, so that nobody takes it from them,
     * then the others in the order in which they were created. What changes nothing for any Service, such as a label of a namespace that no pool
     * asks for, is over at once.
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
        lookAtAll();
    }

    /** Says which addresses nodes have, each with the name of one; nobody loses any by that. */
    void setNodes(Map<IpAddress, String> nodes) {
        allocator.setNodes(nodes);
    }

    /** Records whether any speaker reads the home node only from the annotation. */
    void setOlderSpeakers(boolean present) {
        if (states.setOlderSpeakers(present) && phase == Phase.RUNNING) {
            ours().stream()
                    .filter(service -> service.state().home().isPresent())
                    .forEach(service -> agenda.add(service.key()));
            workOff();
        }
    }

    /** Whether Services wait because there is no pool at all. */
    boolean lacksPools() {
        return phase == Phase.RUNNING && !allocator.hasPools() && !waiting.isEmpty();
    }

    /**
     * What those are told who wait without any pool.
     *
     * @param oldConfigMap a configuration that is not read any more, if there is one
     */
    void explainMissingPools(Optional<String> oldConfigMap) {
        boolean news = planner.explainMissingPools(oldConfigMap);
        if (news && lacksPools()) {
            agenda.addAll(waiting.all());
            workOff();
        }
    }

    private void lookAtAll() {
        if (!held) {
            workOff();
            phase = Phase.RUNNING;
        }
    }

    /** A Service is new or has changed. */
    void changed(ServiceKey service) {
        if (held && phase != Phase.WITHOUT_CONFIGURATION) {
            agenda.add(service);
        } else if (phase == Phase.RUNNING) {
            decide(service, true);
            workOff();
        }
    }

    /**
     * Chooses the home of this Service anew.
     *
     * @param announcer the node that has announced it for some time; empty = not known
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

    /** Services whose users want another home: from now on they are given one, because speakers have had the time to say where each is now. */
    List<ServiceKey> askedForAnotherHome() {
        return homes.askedForAnother(ours());
    }

    /** What is known is incomplete: changes are taken in, and decided on only when {@link #goOn} says that nothing is missing. */
    void hold() {
        held = true;
        services.forgetAnswers();
    }

    /** Decides on all that has come since {@link #hold}. */
    void goOn() {
        held = false;
        if (phase != Phase.WITHOUT_CONFIGURATION) {
            lookAtAll();
        }
    }

    /** A Service is gone; its address is free at once. */
    void deleted(ServiceKey service) {
        services.forget(service);
        if (phase != Phase.WITHOUT_CONFIGURATION) {
            release(service);
            workOff();
        }
    }

    /** For good: nothing is decided or sent any more. A write that is under way is still told of when it turns out to be done. */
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
    public void decideAgain(ServiceKey service) {
        changed(service);
    }

    /** The counters of every pool, by name. */
    SortedMap<String, PoolCounters> counters() {
        return allocator.counters();
    }

    /** What the condition of a Service says, in words; empty if it says nothing. */
    String words(ServiceKey service) {
        return services.latest(service)
                .flatMap(ServiceViews::condition)
                .map(AssignedCondition::message)
                .orElse("");
    }

    WaitingServices waiting() {
        return waiting;
    }

    StatusWrites writes() {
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

    private void workOff() {
        if (held) {
            return;
        }
        do {
            while (!agenda.isEmpty()) {
                decide(agenda.removeFirst(), false);
            }
            stale.take().forEach(service -> decide(service, true));
        } while (!agenda.isEmpty());
        countTime();
        afterwards.run();
    }

    private void countTime() {
        if (!counting && !stale.isIdle()) {
            counting = true;
            thread.after(StaleConditions.REFILL, () -> {
                counting = false;
                if (!writes.isClosed()) {
                    stale.refill();
                    workOff();
                }
            });
        }
    }

    /** @param now whether to write even what could wait */
    private void decide(ServiceKey key, boolean now) {
        Optional<Service> latest = services.latest(key);
        if (latest.isEmpty()) {
            return; // A deletion is a change of its own.
        }
        ServiceView view = ServiceViews.of(latest.get());
        if (writes.postponed(key)) {
            reserve(latest.get(), view);
        } else if (!planner.isOurs(view)) {
            release(key);
        } else if (!leftAlone(key)) {
            Plan plan = plan(view);
            HomePlan home = homes.plan(view, plan, System.nanoTime());
            StoredStatePlanner.Decision stored = states.plan(view, plan, home, System.nanoTime());
            if (stored.retry()) {
                retryAnnotations(key);
            }
            agenda.addAll(home.followers());
            stale.remove(key);
            report.annotations(
                    latest.get(),
                    view,
                    Stream.concat(home.input().warning().stream(), stored.notice().stream())
                            .toList(),
                    phase == Phase.FIRST_PASS);
            if (!planned.carryOut(latest.get(), view, plan, stored.state(), now, phase == Phase.FIRST_PASS)) {
                stale.add(view);
            }
        }
    }

    /** Older speakers forget a home node two minutes after its annotation is removed, so it must be written again. */
    private void retryAnnotations(ServiceKey key) {
        if (annotationRetries.add(key)) {
            thread.after(RepeatedRequests.WINDOW, () -> {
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
            lookAgainAt(place.until());
        }
        return plan;
    }

    /** The Services of one pool have one time in common. */
    private void lookAgainAt(long time) {
        if (alarms.add(time)) {
            thread.after(Duration.ofNanos(time - System.nanoTime()), () -> {
                alarms.remove(time);
                if (phase != Phase.ENDED) {
                    agenda.addAll(waiting.overdue(System.nanoTime()));
                    workOff();
                }
            });
        }
    }

    /** While another controller undoes what is written, deciding at once would only make it write again. */
    private boolean leftAlone(ServiceKey key) {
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
     * While a write is under way nothing else is written, and the Service is decided on again afterwards. One that waits gets its address all the
     * same, or a younger one would take it meanwhile.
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
