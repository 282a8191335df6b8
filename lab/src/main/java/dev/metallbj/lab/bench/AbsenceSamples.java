package dev.metallbj.lab.bench;

import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.probe.AnswerReport;
import dev.metallbj.lab.probe.Outage;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What a client sees while a node has no speaker. One thread. */
final class AbsenceSamples {
    /** So long a speaker may try to answer in another's name before it takes over. */
    static final Duration IN_VAIN = Duration.ofMillis(300);

    private static final double MEDIAN_LIMIT_MILLIS = 400;
    private static final double LIMIT_MILLIS = 600;

    private final MacAddress mac;
    private final Progress progress;
    private final List<Duration> silences = new ArrayList<>();
    private final List<Duration> outages = new ArrayList<>();
    private int unanswered;
    private int byOthers;
    private int lost;

    /** @param node that announced before */
    AbsenceSamples(Node node, Progress progress) {
        this.mac = MacAddress.parse(node.host().addresses().mac());
        this.progress = progress;
    }

    /**
     * Adds one absence.
     *
     * @param begin of it, by {@link System#nanoTime}
     */
    void add(UdpReport datagrams, AnswerReport questions, long begin) {
        progress.step(questions.story(begin) + "; " + datagrams);
        silences.add(questions.longestSilence());
        outages.add(datagrams.longestOutage().map(Outage::duration).orElse(Duration.ZERO));
        unanswered += questions.unanswered();
        byOthers += (int) questions.questions().stream()
                .flatMap(question -> question.answers().stream())
                .filter(answer -> !answer.mac().equals(mac))
                .count();
        lost += datagrams.lost();
    }

    /**
     * Where the address should not have moved.
     *
     * @param unansweredLimit how many questions of all runs should stay below it
     */
    Row stayed(String subject, double unansweredLimit) {
        Samples silence = new Samples(silences);
        return Row.of(
                subject,
                Measure.of("unanswered ARP", unanswered, "").below(unansweredLimit),
                Measure.of("ARP gap, median", silence.median(), "ms").below(MEDIAN_LIMIT_MILLIS),
                Measure.of("ARP gap, longest", silence.max(), "ms").below(LIMIT_MILLIS),
                Measure.of("replies with another MAC", byOthers, "").below(1),
                Measure.of("lost probes", lost, "").below(1),
                Measure.of("runs", silence.count(), ""));
    }

    /**
     * Where it had to move.
     *
     * @param more that this may take, beyond a failover
     */
    Row moved(String subject, Duration more) {
        Samples silence = new Samples(silences);
        Samples outage = new Samples(outages);
        return Row.of(
                subject,
                Measure.of("unanswered ARP", unanswered, ""),
                Measure.of("ARP gap, median", silence.median(), "ms").below(MEDIAN_LIMIT_MILLIS + more.toMillis()),
                Measure.of("ARP gap, longest", silence.max(), "ms").below(LIMIT_MILLIS + more.toMillis()),
                Measure.of("outage, longest", outage.max(), "ms").below(LIMIT_MILLIS + more.toMillis()),
                Measure.of("runs", silence.count(), ""));
    }
}
