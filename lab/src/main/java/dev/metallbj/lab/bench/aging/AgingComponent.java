package dev.metallbj.lab.bench.aging;

import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.process.ProcessUsage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Records the resource usage of one running component, without causing a garbage collection. Not thread-safe. */
final class AgingComponent {
    private static final double MIB = 1 << 20;

    /** Memory is flat if its peak grows by less than this. */
    private static final double FLAT_GROWTH_MIB = 1;

    private static final int MIN_FULL_COLLECTIONS = 2;

    /** Thread pools, connections and the series of an error counter appear on demand, and are no leak. */
    private static final int COUNT_TOLERANCE = 5;

    /** The JVM logs whole MiB, and the live heap includes the work in progress. */
    private static final int LIVE_HEAP_TOLERANCE_MIB = 2;

    private final ComponentProcess process;
    private final Cgroup limits;
    private final Series anonymous = new Series();
    private final Series threads = new Series();
    private final Series files = new Series();
    private final Series metricSeries = new Series();
    private final Duration startupCpu;
    private final int startupLines;

    /** Starts recording. The CPU time and the pauses until now are not included. */
    AgingComponent(ComponentProcess process, Cgroup limits) {
        this.process = process;
        this.limits = limits;
        this.startupCpu = limits.cpuTime();
        this.startupLines = process.log().size();
    }

    boolean isAlive() {
        return process.process().isAlive();
    }

    void sample() {
        long pid = process.process().pid();
        ProcessUsage usage = ProcessUsage.of(pid);
        anonymous.add(usage.anonymousBytes() / MIB);
        threads.add(usage.threads());
        files.add(ProcessUsage.openFiles(pid));
    }

    void scrape() {
        metricSeries.add(process.metrics().series().size());
    }

    /** Returns whether the anonymous memory has been flat for a third of the samples. */
    boolean isFlat() {
        List<GcPause> pauses = pauses();
        // Before that, a JVM's memory can look flat while it is only halfway to its peak.
        boolean hasPeaked =
                pauses.isEmpty() || pauses.stream().filter(GcPause::isFull).count() >= MIN_FULL_COLLECTIONS;
        return hasPeaked && anonymous.lateGrowth() < FLAT_GROWTH_MIB;
    }

    double peakAnonymousMiB() {
        return anonymous.peak();
    }

    long majorFaults() {
        return limits.majorPageFaults();
    }

    Duration cpuTime() {
        return limits.cpuTime().minus(startupCpu);
    }

    /** Returns the collections of a JVM. The list is empty for other runtimes. */
    List<GcPause> pauses() {
        return process.log().stream()
                .skip(startupLines)
                .flatMap(line -> GcPause.parse(line.text()).stream())
                .toList();
    }

    /** Describes an exit, and each quantity that still grew in the last third of the run. */
    List<String> problems() {
        if (!isAlive()) {
            return List.of(process + " has exited:\n" + process.process().logTail(5));
        }
        Series liveHeap = new Series();
        pauses().stream().filter(GcPause::isFull).forEach(pause -> liveHeap.add(pause.remainingMiB()));
        List<String> problems = new ArrayList<>();
        if (anonymous.lateGrowth() >= FLAT_GROWTH_MIB) {
            problems.add(process + ": the anonymous memory did not become flat");
        }
        checkGrowth("live heap (MiB)", liveHeap, LIVE_HEAP_TOLERANCE_MIB, problems);
        checkGrowth("threads", threads, COUNT_TOLERANCE, problems);
        checkGrowth("open files", files, COUNT_TOLERANCE, problems);
        checkGrowth("metric series", metricSeries, COUNT_TOLERANCE, problems);
        return problems;
    }

    private void checkGrowth(String name, Series series, double tolerance, List<String> problems) {
        if (series.lateMedianGrowth() > tolerance) {
            problems.add("%s: %s grew by %.1f to %.1f in the last third of the run"
                    .formatted(process, name, series.lateMedianGrowth(), series.peak()));
        }
    }
}
