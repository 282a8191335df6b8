package dev.metallbj.lab.simulation;

import dev.metallbj.lab.simulation.cluster.Cluster;
import dev.metallbj.lab.simulation.cluster.Layout;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.network.Segment;
import dev.metallbj.lab.simulation.time.LogCapture;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.lab.simulation.time.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** One run of a cluster: it starts, a script injects faults, the faults end, and the cluster settles. */
final class History {
    /** Longer than the 10 s for which a new speaker defers to the rule set of the others. */
    static final long WARM_UP_TIME = 14 * Scheduler.SECOND;

    /** Enough for a speaker to report a Service and for the controller to move its home, 10 s each. */
    private static final long SETTLE_TIME = 25 * Scheduler.SECOND;

    private static final long SERVICE_CREATION_TIME = 2 * Scheduler.SECOND;

    private final Scheduler scheduler = new Scheduler();
    private final Timeline timeline = new Timeline(scheduler, Boolean.getBoolean("simulation.trace"));
    private final Cluster cluster;
    private final FaultInjector faults;
    private final InvariantChecker checker;
    private final List<FaultKind> injected = new ArrayList<>();
    private final List<Runnable> repairs = new ArrayList<>();
    private Optional<Outcome.Violation> violation = Optional.empty();

    private History(long seed, Layout layout, Limits limits) {
        SplittableRandom random = new SplittableRandom(~seed);
        cluster = new Cluster(layout, scheduler, timeline, random.split());
        faults = new FaultInjector(cluster, random.split());
        checker = new InvariantChecker(cluster, faults, limits, this::fail);
    }

    /** Runs the script on a cluster that has settled. Faults that the script leaves active end when it returns. */
    static Outcome run(long seed, Layout layout, Limits limits, Consumer<History> script) {
        History history = new History(seed, layout, limits);
        try (var _ = new LogCapture(history.timeline, line -> history.fail(Invariant.NO_ERRORS, line))) {
            history.play(script);
        } catch (RuntimeException e) {
            history.fail(
                    Invariant.NO_ERRORS,
                    e + " at " + Arrays.stream(e.getStackTrace()).limit(8).toList());
        }
        return new Outcome(
                seed,
                layout,
                history.injected,
                history.scheduler.now() - Scheduler.ORIGIN,
                history.violation,
                history.timeline);
    }

    private void play(Consumer<History> script) {
        scheduler.runFor(SERVICE_CREATION_TIME);
        cluster.createServices();
        scheduler.runFor(WARM_UP_TIME - SERVICE_CREATION_TIME);
        checker.start();
        script.accept(this);
        if (violation.isEmpty()) {
            List.copyOf(repairs).forEach(Runnable::run);
            boolean boots = injected.contains(FaultKind.REBOOT) || injected.contains(FaultKind.POWER_CUT);
            scheduler.runFor(SETTLE_TIME + (boots ? FaultInjector.MAX_BOOT_TIME : 0));
            checker.finish();
        }
    }

    /** Begins a fault of the node with this number, on the clients' segment if it needs one. */
    Runnable begin(FaultKind kind, int node) {
        return begin(kind, cluster.node(node), cluster.serviceSegment());
    }

    /** Begins a fault and returns the action that ends it. */
    Runnable begin(FaultKind kind, Node node, Segment segment) {
        if (violation.isPresent()) {
            return () -> {};
        }
        injected.add(kind);
        Runnable repair = faults.begin(kind, node, segment);
        Runnable once = new Runnable() {
            @Override
            public void run() {
                if (repairs.remove(this) && violation.isEmpty()) {
                    repair.run();
                }
            }
        };
        repairs.add(once);
        return once;
    }

    void runSeconds(double seconds) {
        scheduler.runFor((long) (seconds * Scheduler.SECOND));
    }

    /** Fails the history unless the condition holds. */
    void expect(boolean condition, String expectation) {
        if (!condition) {
            fail(Invariant.SCENARIO, "expected that " + expectation);
        }
    }

    Cluster cluster() {
        return cluster;
    }

    InvariantChecker checker() {
        return checker;
    }

    private void fail(Invariant invariant, String message) {
        if (violation.isEmpty()) {
            violation = Optional.of(new Outcome.Violation(invariant, message));
            timeline.add("VIOLATION " + invariant + ": " + message);
            scheduler.stop();
        }
    }
}
