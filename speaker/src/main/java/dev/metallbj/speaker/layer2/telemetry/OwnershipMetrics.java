package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Histogram;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.layer2.probe.FrameBudget.Purpose;
import dev.metallbj.speaker.layer2.standin.StandInChange;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** The metrics for takeovers, probes and their results (behaviour 7). Used by the announcer's loop thread. */
public final class OwnershipMetrics {
    /** The buckets are densest around normal failover times (docs/reference/performance.md, "Failover"). */
    private static final List<Duration> FAILOVER_BUCKETS = List.of(
            Duration.ofMillis(200),
            Duration.ofMillis(300),
            Duration.ofMillis(400),
            Duration.ofMillis(500),
            Duration.ofMillis(600),
            Duration.ofMillis(800),
            Duration.ofSeconds(1),
            Duration.ofSeconds(2),
            Duration.ofSeconds(5),
            Duration.ofSeconds(10),
            Duration.ofSeconds(30));

    private final CounterFamily probes;
    private final Counter avoided;
    private final Counter duplicates;
    private final GaugeFamily conflicts;
    private final GaugeFamily standIns;
    private final Histogram failovers;
    private volatile long failoverNanos;

    /** Registers the metric families. */
    public OwnershipMetrics(Metrics metrics) {
        probes = metrics.counter(
                "metallb_layer2_questions_sent",
                "Number of ARP and NDP frames that the speaker sent for its own checks, by purpose",
                "purpose");
        for (Purpose purpose : Purpose.values()) {
            probes.series(label(purpose));
        }
        avoided = metrics.counter(
                        "metallb_layer2_split_brains_avoided",
                        "Number of takeovers skipped because a speaker that gossip considers dead sent a"
                                + " valid proof frame")
                .series();
        duplicates = metrics.counter(
                        "metallb_layer2_duplicate_answers",
                        "Number of IPs announced by this node for which another node's kernel also"
                                + " replied, counted once per node and IP")
                .series();
        conflicts = metrics.gauge(
                "metallb_speaker_address_conflict",
                "1 while a host that is not a speaker claims an IP that this node should announce",
                "ip");
        standIns = metrics.gauge(
                "metallb_layer2_stand_in", "1 while this node stands in for another node whose speaker is down", "for");
        metrics.durationGauge(
                "metallb_speaker_failover_time_seconds",
                "How long this node may currently be silent before other nodes take over its IPs; 0 without gossip",
                () -> failoverNanos);
        failovers = metrics.histogram(
                        "metallb_layer2_failover_duration_seconds",
                        "Time from the last contact with a failed node until this node took over,"
                                + " observed once per service",
                        FAILOVER_BUCKETS)
                .series();
    }

    /** Sets this node's current failover time. */
    public void failoverTime(long nanos) {
        failoverNanos = nanos;
    }

    /** Counts a probe. */
    public void probeSent(Purpose purpose) {
        probes.series(label(purpose)).increment();
    }

    /** Updates the metrics for a notice. */
    public void record(Notice notice) {
        switch (notice) {
            case Notice.Failover failover -> failovers.observe(failover.silentNanos());
            case Notice.SplitBrainAvoided _ -> avoided.increment();
            case Notice.DuplicateAnswer _ -> duplicates.increment();
            case Notice.AddressConflict conflict ->
                conflicts.set(1, conflict.claim().ip().toString());
            case Notice.GatewayRefused refused -> conflicts.set(1, refused.ip().toString());
            case Notice.ConflictEnded over -> conflicts.remove(over.ip().toString());
            case Notice.StandIn(StandInChange change)
            when change.kind() == StandInChange.Kind.BEGUN -> standIns.set(1, change.node());
            case Notice.StandIn(StandInChange change) -> standIns.remove(change.node());
            case Notice.LeaderChanged _,
                    Notice.Unannounced _,
                    Notice.DuplicateEnded _,
                    Notice.GatewaysInPools _,
                    Notice.SpoofCheckResult _,
                    Notice.Transition _,
                    Notice.FailoverTimeRaised _,
                    Notice.PathChanged _,
                    Notice.MainLinkChanged _,
                    Notice.ClusterNetworkLost _ -> {}
        }
    }

    private static String label(Purpose purpose) {
        return purpose.name().toLowerCase(Locale.ROOT);
    }
}
