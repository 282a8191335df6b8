package dev.metallbj.lab.demo;

import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.demo.Screen.Style;
import dev.metallbj.lab.router.Router;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@code make demo}: runs all acts and verifies every step.
 *
 * <p>With {@code --keep}, the cluster of act 1 keeps running until Enter is pressed. Exits with 0 on success, 1 if a
 * step failed, 2 for a missing prerequisite or an invalid argument, and 130 on Ctrl-C. Always cleans up.
 */
public final class Demo {
    private static final String KEEP = "--keep";
    private static final String BGP = "--bgp";

    private final Screen screen;
    private final StepRunner runner;
    private final boolean keep;

    private Demo(Screen screen, boolean keep) {
        this.screen = screen;
        this.runner = new StepRunner(screen);
        this.keep = keep;
    }

    /**
     * Runs the demo and exits.
     *
     * @param args empty, {@code --keep}, or {@code --bgp} to run only the BGP act
     */
    public static void main(String[] args) {
        System.exit(run(List.of(args)));
    }

    private static int run(List<String> args) {
        Optional<String> problem = unknownArgument(args)
                .or(Demo::missing)
                .or(() -> args.contains(BGP) ? Router.unavailable() : Optional.empty());
        if (problem.isPresent()) {
            System.err.println("demo: " + problem.get());
            return 2;
        }
        return new Demo(Screen.onStandardOutput(), args.contains(KEEP)).play(args.contains(BGP));
    }

    private static Optional<String> unknownArgument(List<String> args) {
        return args.stream()
                .filter(arg -> !arg.equals(KEEP) && !arg.equals(BGP))
                .findFirst()
                .map(arg -> "unknown argument \"" + arg + "\"; the options are " + KEEP + " and " + BGP);
    }

    /** Returns the reason why the demo cannot run on this machine, if any. */
    static Optional<String> missing() {
        return Requirements.check()
                .map(reason -> "cannot run on this machine: " + reason)
                .or(() -> {
                    try {
                        ComponentProcess.Kind.CONTROLLER.startScript();
                        ComponentProcess.Kind.SPEAKER.startScript();
                        return Optional.empty();
                    } catch (IllegalStateException e) {
                        return Optional.ofNullable(e.getMessage());
                    }
                });
    }

    private int play(boolean bgp) {
        try (var _ = InterruptHandler.silences(screen)) {
            if (bgp) {
                play(new BgpAct(runner));
            } else {
                playAllActs();
            }
            return 0;
        } catch (StepFailedException e) {
            screen.print(Style.BAD, "The demo stopped because a step failed. All demo resources were removed.");
            return 1;
        }
    }

    private void playAllActs() {
        runner.printUnindented(
                "metallb-java demo: a real API server and a virtual Ethernet network with documentation IP ranges.");
        HomeClusterAct home = new HomeClusterAct(runner);
        try (DemoCluster demo = open(home)) {
            play(home, demo);
            if (!keep) {
                demo.end();
            }
            play(new LoadBalancerClassAct(runner));
            play(new FailoverAct(runner));
            play(new SplitBrainAct(runner));
            runner.printUnindented("");
            screen.print(
                    Style.GOOD,
                    "All four acts finished in " + Durations.seconds(runner.elapsed()) + "; every step passed.");
            if (keep) {
                new Playground(runner, demo).open(home.web(demo));
            }
        }
    }

    /** Starts the act's cluster, runs the act and removes the cluster. */
    private void play(Act act) {
        try (DemoCluster demo = open(act)) {
            play(act, demo);
            demo.end();
        }
    }

    private DemoCluster open(Act act) {
        runner.printHeading(act.title());
        return DemoCluster.open(runner, act.cluster());
    }

    private void play(Act act, DemoCluster demo) {
        try {
            act.play(demo);
        } catch (StepFailedException e) {
            demo.components().forEach(runner::logTail);
            throw e;
        }
    }
}
