package dev.metallbj.speaker.membership.agent;

import dev.metallbj.memberlist.Drop;
import dev.metallbj.memberlist.Meter;
import dev.metallbj.memberlist.Problem;
import dev.metallbj.memberlist.state.Note;
import dev.metallbj.memberlist.wire.DropReason;
import dev.metallbj.memberlist.wire.MemberStatus;
import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.CounterFamily;
import dev.metallbj.runtime.metrics.GaugeFamily;
import dev.metallbj.runtime.metrics.Histogram;
import dev.metallbj.runtime.metrics.Metrics;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Exports the {@code metallb_memberlist_*} metrics. Thread-safe; counting does not allocate. */
public final class MemberlistMetrics implements Meter {
    private static final List<Duration> RTT_BUCKETS = List.of(
                    500_000L,
                    1_000_000L,
                    2_000_000L,
                    5_000_000L,
                    10_000_000L,
                    25_000_000L,
                    50_000_000L,
                    100_000_000L,
                    250_000_000L,
                    500_000_000L,
                    1_000_000_000L,
                    2_500_000_000L)
            .stream()
            .map(Duration::ofNanos)
            .toList();

    private final GaugeFamily members;
    private final GaugeFamily queue;
    private final GaugeFamily awareness;
    private final Histogram roundTrips;
    private final Map<Note, Counter> notes = new EnumMap<>(Note.class);
    private final Map<DropReason, Counter> dropReasons;
    private final Map<Drop, Counter> drops;
    private final Map<GossipProblem, Counter> problems;
    private final Map<Transport, Traffic> traffic = new EnumMap<>(Transport.class);

    /** The traffic counters of one transport. */
    private record Traffic(Counter packetsSent, Counter bytesSent, Counter packetsReceived, Counter bytesReceived) {}

    /** Registers the metric families. */
    public MemberlistMetrics(Metrics metrics) {
        members = metrics.gauge("metallb_memberlist_members", "Number of known members, including this one", "state");
        queue = metrics.gauge("metallb_memberlist_queue_length", "Number of broadcasts queued for gossip");
        awareness = metrics.gauge(
                "metallb_memberlist_awareness_score",
                "Local health score of this member; 0 is healthy and higher is worse");
        roundTrips = metrics.histogram(
                        "metallb_memberlist_probe_rtt_seconds", "Round-trip time of gossip probes", RTT_BUCKETS)
                .series();
        CounterFamily dropped = metrics.counter(
                "metallb_memberlist_drops_total", "Number of packets, streams and updates dropped", "reason");
        dropReasons = counters(DropReason.class, dropped);
        drops = counters(Drop.class, dropped);
        problems = counters(
                GossipProblem.class,
                metrics.counter(
                        "metallb_memberlist_problems_total",
                        "Number of gossip problems detected that an administrator can fix",
                        "problem"));
        declareNotes(metrics, dropped);
        CounterFamily packetsSent = metrics.counter(
                "metallb_memberlist_packets_sent_total", "Number of UDP packets or TCP messages sent", "transport");
        CounterFamily bytesSent =
                metrics.counter("metallb_memberlist_bytes_sent_total", "Number of payload bytes sent", "transport");
        CounterFamily packetsReceived = metrics.counter(
                "metallb_memberlist_packets_received_total",
                "Number of UDP packets or TCP messages received",
                "transport");
        CounterFamily bytesReceived = metrics.counter(
                "metallb_memberlist_bytes_received_total", "Number of payload bytes received", "transport");
        for (Transport transport : Transport.values()) {
            String label = transport.name().toLowerCase(Locale.ROOT);
            traffic.put(
                    transport,
                    new Traffic(
                            packetsSent.series(label),
                            bytesSent.series(label),
                            packetsReceived.series(label),
                            bytesReceived.series(label)));
        }
    }

    private void declareNotes(Metrics metrics, CounterFamily dropped) {
        notes.put(Note.SUSPECTED, counter(metrics, "suspicions", "members suspected after a failed local probe"));
        notes.put(Note.REFUSED, counter(metrics, "refused", "members declared dead after a refused connection"));
        notes.put(Note.PAUSED, counter(metrics, "paused", "unresponsive members whose kernel still responded"));
        notes.put(Note.REFUTED, counter(metrics, "refutations", "false reports about this member that it refuted"));
        notes.put(Note.DOUBTED, counter(metrics, "doubted", "death reports ignored for members that just replied"));
        notes.put(Note.STALLED, counter(metrics, "stalls", "times this process detected that it was paused"));
        notes.put(Note.BAD_NEWS, dropped.series("bad_news"));
    }

    private static Counter counter(Metrics metrics, String name, String description) {
        return metrics.counter("metallb_memberlist_" + name + "_total", "Number of " + description)
                .series();
    }

    private static <E extends Enum<E>> Map<E, Counter> counters(Class<E> type, CounterFamily family) {
        Map<E, Counter> counters = new EnumMap<>(type);
        for (E value : type.getEnumConstants()) {
            counters.put(value, family.series(value.name().toLowerCase(Locale.ROOT)));
        }
        return counters;
    }

    @Override
    public void members(Map<MemberStatus, Integer> counts) {
        for (MemberStatus status : MemberStatus.values()) {
            members.set(counts.getOrDefault(status, 0), status.name().toLowerCase(Locale.ROOT));
        }
    }

    @Override
    public void queue(int length, int score) {
        queue.set(length);
        awareness.set(score);
    }

    @Override
    public void probeAcked(long nanos) {
        roundTrips.observe(nanos);
    }

    @Override
    public void noted(Note note) {
        add(notes, note, 1);
    }

    @Override
    public void dropped(DropReason reason) {
        add(dropReasons, reason, 1);
    }

    @Override
    public void dropped(Drop reason, int count) {
        add(drops, reason, count);
    }

    @Override
    public void problem(Problem problem) {
        problem(GossipProblem.of(problem));
    }

    /** Counts a problem that a user can fix. */
    public void problem(GossipProblem problem) {
        add(problems, problem, 1);
    }

    @Override
    public void sent(Transport transport, int bytes) {
        Traffic counters = traffic.get(transport);
        if (counters != null) {
            counters.packetsSent.increment();
            counters.bytesSent.add(bytes);
        }
    }

    @Override
    public void received(Transport transport, int bytes) {
        Traffic counters = traffic.get(transport);
        if (counters != null) {
            counters.packetsReceived.increment();
            counters.bytesReceived.add(bytes);
        }
    }

    private static <E extends Enum<E>> void add(Map<E, Counter> counters, E value, int amount) {
        Counter counter = counters.get(value);
        if (counter != null) {
            counter.add(amount);
        }
    }
}
