package dev.metallbj.lab.bench.aging;

import dev.metallbj.lab.bench.fixture.Build;
import dev.metallbj.lab.bench.measure.MarkdownTable;
import java.time.Duration;

/**
 * A cluster in which the components age, and their limits.
 *
 * @param services the number of Services, including those that the workload replaces
 * @param hasBgp whether the IPs are advertised to a router, in addition to layer 2
 * @param memoryMiB the memory limit of each component
 * @param isThrottled whether the components have a CPU limit of 100m
 */
record AgingScenario(int services, boolean hasBgp, int memoryMiB, boolean isThrottled) {
    /** Returns the shortest duration of a cycle, so that a fast API server cannot outrun the components. */
    Duration cycleTime() {
        return Duration.ofMillis(services > 100 ? 200 : 100).multipliedBy(isThrottled ? 4 : 1);
    }

    /** Returns the name of a build's rows. */
    String describe(Build build) {
        return "%s Services, %s, %s%dMi, %s"
                .formatted(
                        MarkdownTable.number(services),
                        hasBgp ? "BGP" : "layer 2",
                        isThrottled ? "100m, " : "",
                        memoryMiB,
                        build.name());
    }
}
