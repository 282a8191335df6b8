package dev.metallbj.memberlist.simulation;

import dev.metallbj.memberlist.state.Parameters;
import java.time.Duration;

/** Measures the time until all views agree again after a partition of 15 s has healed. */
final class PartitionBenchmark {
    private static final Duration LENGTH = Duration.ofSeconds(15);
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private PartitionBenchmark() {}

    /** Splits a new group at a random position in each run. */
    static Durations measure(int size, Parameters parameters, double loss, int runs, long seed) {
        Durations times = new Durations();
        for (int run = 0; run < runs; run++) {
            Simulation simulation = Simulation.started(size, parameters, seed + run);
            simulation.network().lose(loss);
            int first = 1 + simulation.random().nextInt(size - 1);
            simulation.split(first);
            simulation.run(LENGTH);
            if (simulation.isConverged()) {
                throw new AssertionError("no member noticed the partition");
            }
            simulation.network().heal();
            times.add(simulation.untilConverged(TIMEOUT));
        }
        return times;
    }
}
