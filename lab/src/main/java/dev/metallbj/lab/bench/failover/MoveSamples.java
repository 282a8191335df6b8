package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects what a client observes during planned moves. Nothing may be lost, and two nodes may reply only briefly. Not
 * thread-safe.
 */
final class MoveSamples {
    private static final double MEDIAN_LIMIT_MILLIS = 5;
    private static final double LIMIT_MILLIS = 20;
    /** Makes the targets inclusive, because {@link Measure#below} is exclusive. */
    private static final double EPSILON = 0.001;

    private final List<Duration> doubled = new ArrayList<>();
    private int lost;
    private int unanswered;
    private Duration largestGap = Duration.ZERO;

    private final Progress progress;

    MoveSamples(Progress progress) {
        this.progress = progress;
    }

    /** Adds one move that began at {@code begin}, a {@link System#nanoTime} value. */
    void add(UdpReport datagrams, ResolutionReport questions, long begin) {
        if (datagrams.lost() > 0 || questions.unanswered() > 0) {
            progress.step("lost: " + datagrams + "; " + questions.timeline(begin));
        }
        lost += datagrams.lost();
        unanswered += questions.unanswered();
        doubled.add(questions.duplicates().duration());
        for (Duration gap : List.of(datagrams.largestGap(), questions.largestGap())) {
            largestGap = gap.compareTo(largestGap) > 0 ? gap : largestGap;
        }
    }

    /** Summarizes all moves. */
    Row row(String subject) {
        Samples samples = new Samples(doubled);
        return Row.of(
                subject,
                Measure.of("lost probes", lost, "").below(1),
                Measure.of("unanswered ARP", unanswered, "").below(1),
                Measure.of("overlap, median", samples.median(), "ms").below(MEDIAN_LIMIT_MILLIS + EPSILON),
                Measure.of("overlap, longest", samples.max(), "ms").below(LIMIT_MILLIS + EPSILON),
                Measure.of("largest client-side gap", largestGap.toNanos() / 1e6, "ms"),
                Measure.of("runs", samples.count(), ""));
    }
}
