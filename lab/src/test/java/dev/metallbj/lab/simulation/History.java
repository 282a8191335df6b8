package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.check.Invariant;
import dev.metallbj.lab.simulation.check.Limits;
import dev.metallbj.lab.simulation.check.Monitor;
import dev.metallbj.lab.simulation.check.Violation;
import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.fault.FaultInjector;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.fault.RolloutPlan;
import dev.metallbj.lab.simulation.time.LogCapture;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** One run of a plan: the cluster starts, the faults begin and end, and the cluster settles. */
final class History {
    /** Enough for a speaker to report a Service and for the controller to move its home, 10 s each. */
    private static final long SETTLE_TIME = 25 * Scheduler.SECOND;

    private static final long SERVICE_CREATION_TIME = 2 * Scheduler.SECOND;

    /** With other random timing, MetalLB too moves an IP away from a healthy node and back. Scenarios allow none. */
    private static final int EXTRA_MOVES = 2;

    private static final List<String> IGNORED = List.of(
            System.getProperty("simulation.ignore", "").toUpperCase(Locale.ROOT).split(",", -1));

    private final Scheduler scheduler = new Scheduler();
    private final Plan plan;
    private final Timeline timeline;
    private final Cluster cluster;
    private final Monitor monitor;
    private final Map<Invariant, Violation> violations = new LinkedHashMap<>();
    private boolean isComplete;

    private History(Plan plan, Limits limits, Optional<Cluster.Reference> reference) {
        this.plan = plan;
        timeline = new Timeline(scheduler, reference.isEmpty() && Boolean.getBoolean("simulation.trace"));
        cluster = new Cluster(plan.layout(), reference, scheduler, timeline, new SplittableRandom(~plan.seed()));
        monitor = new Monitor(cluster, new FaultInjector(cluster, plan), limits, this::fail);
    }

    /**
     * Runs a scenario, which is compared with MetalLB's worst case.
     *
     * @param expectations called after the warm-up, to let time pass and check more than the invariants
     */
    static Outcome run(Plan plan, Limits limits, Consumer<History> expectations) {
        return run(plan, limits, expectations, comparison -> comparison.withWorstCase(0));
    }

    /** Runs a plan of the {@link Catalog}, which is also compared with a single run of MetalLB. */
    static Outcome runStrict(Plan plan) {
        return run(
                plan,
                Limits.DEFAULT,
                _ -> {},
                comparison -> Stream.of(comparison.withSamePlacement(), comparison.withWorstCase(EXTRA_MOVES))
                        .flatMap(List::stream)
                        .toList());
    }

    /** Runs a random plan. */
    static Outcome runRandom(Plan plan) {
        return run(plan, Limits.DEFAULT, _ -> {}, comparison -> comparison.withWorstCase(EXTRA_MOVES));
    }

    /** Runs a {@link RolloutPlan}, in which no IP may move once the rolling update has begun. */
    static Outcome runRollout(Plan plan) {
        Consumer<History> nothingMoves = history -> {
            history.scheduler.runUntil(RolloutPlan.rolloutStart(plan).orElseThrow());
            int before = history.monitor.moves();
            history.scheduler.runUntil(plan.lastChange() + SETTLE_TIME);
            history.expect(history.monitor.moves() == before, "the rolling update moves no IP");
        };
        return run(plan, Limits.DEFAULT, nothingMoves, comparison -> comparison.withWorstCase(0));
    }

    /** Runs any plan as the whole property does. */
    static Outcome replay(Plan plan) {
        if (Catalog.all().contains(plan)) {
            return runStrict(plan);
        }
        return RolloutPlan.rolloutStart(plan).isPresent() && MoveLimit.hasStandIns(plan.layout())
                ? runRollout(plan)
                : runRandom(plan);
    }

    private static Outcome run(
            Plan plan, Limits limits, Consumer<History> expectations, Function<Comparison, List<Violation>> compare) {
        History history = new History(plan, limits, Optional.empty());
        history.play(expectations);
        Comparison comparison = new Comparison(plan, history.monitor.records());
        if (history.isComplete) {
            compare.apply(comparison).forEach(history::fail);
        }
        return new Outcome(
                plan,
                history.scheduler.elapsed(),
                List.copyOf(history.violations.values()),
                history.timeline,
                comparison);
    }

    /** Runs the model of MetalLB. */
    static History runReference(Plan plan, Cluster.Reference reference) {
        History history = new History(plan, Limits.DEFAULT, Optional.of(reference));
        history.play(_ -> {});
        history.violations.values().forEach(error -> {
            throw new IllegalStateException("the model of MetalLB failed in " + plan + ": " + error);
        });
        return history;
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
            isComplete = true;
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

    /** Keeps the first violation of each invariant. The history continues, because its end is always checked. */
    private void fail(Violation violation) {
        if (!IGNORED.contains(violation.invariant().name())
                && violations.putIfAbsent(violation.invariant(), violation) == null) {
            timeline.add("VIOLATION " + violation);
        }
    }
}
