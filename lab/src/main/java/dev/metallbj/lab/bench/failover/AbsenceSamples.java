package dev.metallbj.lab.bench.failover;

import dev.metallbj.lab.bench.measure.Measure;
import dev.metallbj.lab.bench.measure.Progress;
import dev.metallbj.lab.bench.measure.Row;
import dev.metallbj.lab.bench.measure.Samples;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.Outage;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Collects what a client observes while a node has no speaker. Not thread-safe. */
final class AbsenceSamples {
    /** How long a speaker may try to act as a stand-in before it takes over the IP. */
    static final Duration STAND_IN_ATTEMPT_TIME = Duration.ofMillis(300);

    private static final double MEDIAN_LIMIT_MILLIS = 400;
    private static final double LIMIT_MILLIS = 600;

    private final MacAddress mac;
    private final Progress progress;
    private final List<Duration> silences = new ArrayList<>();
    private final List<Duration> outages = new ArrayList<>();
    private int unanswered;
    private int repliesFromOtherMacs;
    private int lost;

    /** Creates an empty collection for the node that announced the IP before the absence. */
    AbsenceSamples(LabNode node, Progress progress) {
        this.mac = MacAddress.parse(node.host().addresses().mac());
        this.progress = progress;
    }

    /** Adds one absence that began at {@code begin}, a {@link System#nanoTime} value. */
    void add(UdpReport udpReport, ResolutionReport arpReport, long begin) {
        progress.step(arpReport.timeline(begin) + "; " + udpReport);
        silences.add(arpReport.longestSilence());
        outages.add(udpReport.longestOutage().map(Outage::duration).orElse(Duration.ZERO));
        unanswered += arpReport.unanswered();
        repliesFromOtherMacs += (int) arpReport.requests().stream()
                .flatMap(question -> question.answers().stream())
                .filter(answer -> !answer.mac().equals(mac))
                .count();
        lost += udpReport.lost();
    }

    /**
     * Returns the row for a scenario in which the IP must not move.
     *
     * @param unansweredLimit exclusive limit for the unanswered ARP requests of all runs together
     */
    Row stayed(String subject, double unansweredLimit) {
        Samples silence = new Samples(silences);
        return Row.of(
                subject,
                Measure.of("unanswered ARP", unanswered, "").below(unansweredLimit),
                Measure.of("ARP gap, median", silence.median(), "ms").below(MEDIAN_LIMIT_MILLIS),
                Measure.of("ARP gap, longest", silence.max(), "ms").below(LIMIT_MILLIS),
                Measure.of("replies with another MAC", repliesFromOtherMacs, "").below(1),
                Measure.of("lost probes", lost, "").below(1),
                Measure.of("runs", silence.count(), ""));
    }

    /**
     * Returns the row for a scenario in which the IP must move, which may take {@code extra} longer than a failover.
     */
    Row moved(String subject, Duration extra) {
        Samples silence = new Samples(silences);
        Samples outage = new Samples(outages);
        return Row.of(
                subject,
                Measure.of("unanswered ARP", unanswered, ""),
                Measure.of("ARP gap, median", silence.median(), "ms").below(MEDIAN_LIMIT_MILLIS + extra.toMillis()),
                Measure.of("ARP gap, longest", silence.max(), "ms").below(LIMIT_MILLIS + extra.toMillis()),
                Measure.of("outage, longest", outage.max(), "ms").below(LIMIT_MILLIS + extra.toMillis()),
                Measure.of("runs", silence.count(), ""));
    }
}
