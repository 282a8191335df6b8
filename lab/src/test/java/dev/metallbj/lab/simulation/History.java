package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.IpRecord;
import dev.metallbj.lab.simulation.check.Limits;
import dev.metallbj.lab.simulation.check.Monitor;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.fault.FaultInjector;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.time.LogCapture;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One run of a plan: the cluster starts, the faults begin and end, and the cluster settles. */
final class History {
    /** Enough for a speaker to report a Service and for the controller to move its home, 10 s each. */
    private static final long SETTLE_TIME = 25 * Scheduler.SECOND;

    private static final long SERVICE_CREATION_TIME = 2 * Scheduler.SECOND;

    /** MetalLB's result depends on its random timing, so one lucky run does not show that ours is worse. */
    private static final int REFERENCE_VARIANTS = 6;

    private static final List<String> IGNORED = List.of(
            System.getProperty("simulation.ignore", "").toUpperCase(Locale.ROOT).split(",", -1));

    private final Scheduler scheduler = new Scheduler();
    private final Plan plan;
    private final Timeline timeline;
    private final Cluster cluster;
    private final Monitor monitor;
    private Optional<Violation> violation = Optional.empty();

    private History(Plan plan, Limits limits, Optional<Cluster.Reference> reference) {
        this.plan = plan;
        timeline = new Timeline(scheduler, reference.isEmpty() && Boolean.getBoolean("simulation.trace"));
        cluster = new Cluster(plan.layout(), reference, scheduler, timeline, new SplittableRandom(~plan.seed()));
        monitor = new Monitor(cluster, new FaultInjector(cluster, plan), limits, this::fail);
    }

    static Outcome run(Plan plan) {
        return run(plan, Limits.DEFAULT, _ -> {});
    }

    /**
     * Runs the production speakers and checks the invariants. Then compares the result with MetalLB's.
     *
     * @param expectations called after the warm-up, to let time pass and check more than the invariants
     */
    static Outcome run(Plan plan, Limits limits, Consumer<History> expectations) {
        History history = new History(plan, limits, Optional.empty());
        history.play(expectations);
        Map<Cluster.Reference, History> references = new LinkedHashMap<>();
        Optional<Violation> violation = history.violation.or(() -> history.compareWithMetalLb(references));
        return new Outcome(
                plan,
                history.scheduler.elapsed(),
                violation,
                history.timeline,
                references.values().stream()
                        .map(reference -> reference.timeline)
                        .toList());
    }

    /** Runs the model of MetalLB. */
    static History runReference(Plan plan, Cluster.Reference reference) {
        History history = new History(plan, Limits.DEFAULT, Optional.of(reference));
        history.play(_ -> {});
        history.violation.ifPresent(error -> {
            throw new IllegalStateException("the model of MetalLB failed in " + plan + ": " + error);
        });
        return history;
    }

    /**
     * Our IPs stay where they failed over to, and MetalLB's return, so a later fault can hit an IP in only one of the
     * two. MetalLB therefore runs with the IP on each node that it was on. Runs that cannot change the result are
     * skipped.
     */
    private Optional<Violation> compareWithMetalLb(Map<Cluster.Reference, History> references) {
        for (IpRecord ours : monitor.isExempt() ? List.<IpRecord>of() : monitor.records()) {
            IpRecord theirs = ours.perfect();
            int nodes = ours.nodes().size();
            for (int run = 0;
                    run < REFERENCE_VARIANTS * nodes && compare(ours, theirs).isPresent();
                    run++) {
                History reference = references.computeIfAbsent(
                        new Cluster.Reference(placement(run % nodes), run / nodes), key -> runReference(plan, key));
                theirs.include(reference.monitor.record(ours.ip()), ours.placedAt(run % nodes));
            }
            if (compare(ours, theirs).isPresent()) {
                return compare(ours, theirs);
            }
        }
        return Optional.empty();
    }

    private static Optional<Violation> compare(IpRecord ours, IpRecord theirs) {
        return ours.compare(theirs)
                .filter(worse -> !IGNORED.contains(worse.invariant().name()));
    }

    private Map<String, String> placement(int run) {
        Map<String, String> nodes = new HashMap<>();
        for (IpRecord ip : monitor.records()) {
            if (run < ip.nodes().size()) {
                nodes.putIfAbsent(ip.service(), ip.nodes().get(run));
            }
        }
        return nodes;
    }

    private void play(Consumer<History> expectations) {
        try (var _ = new LogCapture(timeline, line -> fail(new Violation(Invariant.NO_ERRORS, line)))) {
            scheduler.runUntil(SERVICE_CREATION_TIME);
            cluster.createServices();
            monitor.start();
            scheduler.runUntil(Cluster.WARM_UP_TIME);
            monitor.endWarmUp();
            expectations.accept(this);
            scheduler.runUntil(Math.max(plan.lastChange(), Cluster.WARM_UP_TIME) + SETTLE_TIME);
            monitor.finish();
        } catch (RuntimeException e) {
            fail(new Violation(
                    Invariant.NO_ERRORS,
                    e + " at " + Arrays.stream(e.getStackTrace()).limit(8).toList()));
        }
    }

    /** Advances to this many seconds after the start of the history. */
    void runUntil(double seconds) {
        scheduler.runUntil((long) (seconds * Scheduler.SECOND));
    }

    /** Fails the history unless the condition holds. */
    void expect(boolean condition, String expectation) {
        if (!condition) {
            fail(new Violation(Invariant.EXPECTATION, "expected that " + expectation));
        }
    }

    Cluster cluster() {
        return cluster;
    }

    Monitor monitor() {
        return monitor;
    }

    private void fail(Violation first) {
        if (violation.isEmpty() && !IGNORED.contains(first.invariant().name())) {
            violation = Optional.of(first);
            timeline.add("VIOLATION " + first);
            scheduler.stop();
        }
    }
}
