package dev.metallbj.lab.bench.resources;

import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/** Measures one component from its start until it has settled, and then while it is idle. Not thread-safe. */
final class ComponentFootprint {
    private static final Duration TIMEOUT = Duration.ofMinutes(8);
    /**
     * Each probe costs a few of the 100 ms of CPU time that the component has per second. The kubelet probes less
     * often.
     */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The time left for gratuitous ARP and Events. More than 5 s, the interval of native memory trimming. */
    private static final Duration SETTLE_PERIOD = Duration.ofSeconds(7);

    private static final Duration IDLE_PERIOD = Duration.ofSeconds(5);

    /** A start reads each file once, with a few hundred faults. Many more show that the limit cannot hold the files. */
    private static final int MAX_MAJOR_FAULTS = 2_000;

    private static final double MIB = 1 << 20;
    private static final double NANOS_PER_SECOND = 1e9;

    private final ComponentProcess component;
    private final Cgroup limits;
    private final long begin = System.nanoTime();

    /** Starts timing a component that has just been started in the cgroup {@code limits}. */
    ComponentFootprint(ComponentProcess component, Cgroup limits) {
        this.component = component;
        this.limits = limits;
    }

    /**
     * Takes all measurements.
     *
     * @param settled whether the component has finished its work; must not query the component
     * @param first returns when the first IP was assigned or announced after a given time, by {@link System#nanoTime}
     * @throws IllegalStateException if the component exits, or is not ready or settled within 8 minutes
     */
    List<Measure> measure(BooleanSupplier settled, LongFunction<OptionalLong> first) {
        List<Measure> measures = new ArrayList<>();
        await("is not ready", component::isReady);
        measures.add(Measure.of("ready", seconds(), "s"));
        await("has not settled", settled);
        double settledAfter = seconds();
        double cpu = cpuSeconds();
        first.apply(begin)
                .ifPresent(time -> measures.add(Measure.of("first address", (time - begin) / NANOS_PER_SECOND, "s")));
        measures.add(Measure.of("settled", settledAfter, "s"));
        measures.add(Measure.of("CPU time", cpu, "s"));
        Await.pause(SETTLE_PERIOD);
        measures.addAll(memory());
        measures.add(Measure.of("CPU at rest", idlePerMinute(), "s/min"));
        measures.add(Measure.of("cgroup peak", limits.memoryPeak() / MIB, "MiB"));
        measures.add(Measure.of("major faults", (double) limits.majorPageFaults(), "")
                .below(MAX_MAJOR_FAULTS));
        measures.add(Measure.of("OOM kills", (double) limits.oomKills(), "").below(1));
        return measures;
    }

    private void await(String failure, BooleanSupplier condition) {
        boolean holds = Await.every(POLL_INTERVAL, TIMEOUT, () -> !alive() || condition.getAsBoolean());
        if (!holds || !alive()) {
            throw new IllegalStateException(component + " " + failure + " after " + seconds() + " s, exit code "
                    + component.process().exitCode() + ", OOM kills: " + limits.oomKills() + "; its log ends with:\n"
                    + component.process().logTail(20));
        }
    }

    private boolean alive() {
        return component.process().isAlive();
    }

    private long pid() {
        return component.process().pid();
    }

    private double seconds() {
        return (System.nanoTime() - begin) / NANOS_PER_SECOND;
    }

    private double cpuSeconds() {
        return ProcessUsage.cpu(pid()).toNanos() / NANOS_PER_SECOND;
    }

    private List<Measure> memory() {
        ProcessUsage usage = ProcessUsage.of(pid());
        return List.of(
                Measure.of("RSS", usage.residentBytes() / MIB, "MiB"),
                Measure.of("anonymous", usage.anonymousBytes() / MIB, "MiB"),
                Measure.of("peak RSS", usage.peakResidentBytes() / MIB, "MiB"),
                Measure.of("threads", usage.threads(), ""));
    }

    private double idlePerMinute() {
        double before = cpuSeconds();
        Await.pause(IDLE_PERIOD);
        return (cpuSeconds() - before) * 60 / IDLE_PERIOD.toSeconds();
    }
}
