package dev.metallbj.lab.bench;

import dev.metallbj.lab.bench.measure.Effort;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The command-line options.
 *
 * @param effort {@link Effort#QUICK} with {@code --quick}
 * @param only the names in {@code --only=NAME,NAME}; empty selects the published benchmarks, or with {@code --quick}
 *     {@link #QUICK_BENCHMARKS}
 * @param docs whether the results replace the published ones
 */
record Options(Effort effort, List<String> only, boolean docs) {
    static final List<String> QUICK_BENCHMARKS = List.of("arp", "rest", "requests", "failover-repeated");
    static final String USAGE =
            "usage: Bench [--quick] [--only=NAME,...] [--docs]; --docs publishes the results: lab/bench/bench.json, "
                    + PerformancePage.PAGE;

    /**
     * Parses the arguments.
     *
     * @param names the valid names for {@code --only}
     * @throws IllegalArgumentException with the invalid argument and the valid ones
     */
    static Options parse(List<String> arguments, List<String> names) {
        Effort effort = Effort.FULL;
        boolean docs = false;
        List<String> only = new ArrayList<>();
        for (String argument : arguments) {
            switch (argument) {
                case "--quick" -> effort = Effort.QUICK;
                case "--docs" -> docs = true;
                case String list
                when list.startsWith("--only=") ->
                    only.addAll(Arrays.asList(list.substring("--only=".length()).split(",")));
                default -> throw new IllegalArgumentException("unknown argument " + argument + "; " + USAGE);
            }
        }
        for (String name : only) {
            if (!names.contains(name)) {
                throw new IllegalArgumentException("unknown benchmark \"" + name + "\"; valid names: " + names);
            }
        }
        return new Options(effort, List.copyOf(only), docs);
    }

    boolean wants(BenchmarkDefinition benchmark) {
        if (!only.isEmpty()) {
            return only.contains(benchmark.name());
        }
        return (effort == Effort.FULL ? PerformancePage.BENCHMARKS : QUICK_BENCHMARKS).contains(benchmark.name());
    }
}
