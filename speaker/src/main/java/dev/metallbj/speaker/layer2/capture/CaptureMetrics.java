package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.Histogram;
import dev.metallbj.runtime.metrics.HistogramFamily;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.packet.FrameVerdict;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The metrics for reply latency and for dropped frames by reason. Thread-safe; recording does not allocate. */
public final class CaptureMetrics {
    private static final List<Duration> LATENCY_BUCKETS = List.of(
            Duration.ofNanos(10_000),
            Duration.ofNanos(20_000),
            Duration.ofNanos(50_000),
            Duration.ofNanos(100_000),
            Duration.ofNanos(200_000),
            Duration.ofNanos(500_000),
            Duration.ofMillis(1),
            Duration.ofMillis(5),
            Duration.ofMillis(20),
            Duration.ofMillis(100));

    private final Histogram arpLatency;
    private final Histogram ndpLatency;
    private final Map<FrameVerdict, Counter> dropped = new EnumMap<>(FrameVerdict.class);
    private final Counter fenced;
    private final Counter shed;

    private final Counter claimsDropped;
    private final Counter sendFailed;
    private final Counter internalError;

    /** Registers the metrics. */
    public CaptureMetrics(Metrics metrics) {
        CounterFamily family = metrics.counter(
                "metallb_layer2_frames_dropped",
                "Number of captured frames that the speaker did not reply to, by reason",
                "reason");
        for (FrameVerdict verdict : FrameVerdict.values()) {
            if (verdict != FrameVerdict.REPLY && verdict != FrameVerdict.VALID) {
                dropped.put(verdict, family.series(verdict.name().toLowerCase(Locale.ROOT)));
            }
        }
        fenced = family.series("fenced");
        shed = family.series("shed");
        claimsDropped = family.series("claim_queue_full");
        sendFailed = family.series("send_failed");
        internalError = family.series("internal_error");
        HistogramFamily answers = metrics.histogram(
                "metallb_layer2_answer_duration_seconds",
                "Time from capturing an ARP or NDP request until the kernel accepts the reply",
                LATENCY_BUCKETS,
                "protocol");
        arpLatency = answers.series("arp");
        ndpLatency = answers.series("ndp");
    }

    /** Records the time from receiving a request until its reply was sent. */
    void replied(Protocol protocol, long nanos) {
        (protocol == Protocol.ARP ? arpLatency : ndpLatency).observe(nanos);
    }

    /** @param verdict any value except {@link FrameVerdict#REPLY} */
    void dropped(FrameVerdict verdict) {
        Counter counter = dropped.get(verdict);
        if (counter != null) {
            counter.increment();
        }
    }

    /** Counts a frame dropped after a process pause, when other nodes may have taken over (behaviour 6.7). */
    void fenced() {
        fenced.increment();
    }

    /** Counts a frame dropped because gossip was waiting for the CPU and has priority. */
    void shed() {
        shed.increment();
    }

    void claimDropped() {
        claimsDropped.increment();
    }

    void sendFailed() {
        sendFailed.increment();
    }

    void internalError() {
        internalError.increment();
    }
}
