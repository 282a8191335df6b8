package dev.metallbj.speaker.status;

import dev.metallbj.election.RuleSet;
import dev.metallbj.runtime.report.BatchedWrites;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.runtime.report.ElectionReport.UsableInterface;
import dev.metallbj.runtime.report.NodeReport.Problem;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * Reports this speaker's election inputs and the peers that its gossip cannot reach. Public methods may be called on
 * any thread and return immediately; the work runs on the reporting thread.
 */
public final class GossipReporter {
    /** Batches changes, and keeps the report from competing for CPU with the failover that caused it. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(1);

    /**
     * A peer whose inbound gossip is blocked rejoins and dies again every few seconds. The problem spans those gaps
     * from the second death on, so that it ends at once after a single outage.
     */
    private static final Duration BLOCKED_HOLD_TIME = Duration.ofSeconds(15);

    /** A peer that has never joined is not dead in gossip. The problem lasts until gossip reports it as unreachable. */
    private static final Duration NEVER_JOINED_HOLD_TIME = Duration.ofSeconds(60);

    /**
     * Only the first live speakers by name report dead peers, so a failure costs few writes in a cluster of any size.
     */
    private static final int MAX_REPORTERS = 3;

    private record Inputs(MemberMeta own, GroupSnapshot group) {}

    private final String node;
    private final boolean ignoreExcludeLabel;
    private final int port;
    private final IntSupplier speakerCount;
    private final BatchedWrites.Scheduling machine;
    private final NodeReportAggregator reports;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile Optional<Inputs> inputs = Optional.empty();

    /** Peers that are dead in gossip but send proof frames, with the monotonic time of the last evidence. */
    private final Map<String, Long> blocked = new ConcurrentHashMap<>();

    private final Set<String> standInFor = ConcurrentHashMap.newKeySet();
    private final FlapTracker flaps = new FlapTracker();
    private final Map<String, Instant> deadSince = new HashMap<>();
    private Optional<Instant> heartbeat = Optional.empty();

    GossipReporter(
            String node,
            boolean ignoreExcludeLabel,
            int port,
            IntSupplier speakerCount,
            BatchedWrites.Scheduling machine,
            NodeReportAggregator reports) {
        this.node = node;
        this.ignoreExcludeLabel = ignoreExcludeLabel;
        this.port = port;
        this.speakerCount = speakerCount;
        this.machine = machine;
        this.reports = reports;
        schedule();
    }

    /** Records this speaker's gossip metadata and the current members. */
    public void changed(MemberMeta own, GroupSnapshot group) {
        inputs = Optional.of(new Inputs(own, group));
        flaps.observe(group, machine.nanos().getAsLong());
        schedule();
    }

    /** Returns the current members. */
    GroupSnapshot group() {
        return inputs.map(Inputs::group).orElse(GroupSnapshot.OFF);
    }

    /** Records whether a peer that is dead in gossip has sent a proof frame. */
    void probed(String peer, boolean replied) {
        if (replied) {
            blocked.put(peer, machine.nanos().getAsLong());
            schedule();
        } else if (blocked.remove(peer) != null) {
            schedule();
        }
    }

    /** Records whether this speaker stands in for a peer. */
    void standInChanged(String peer, boolean isActive) {
        if (isActive ? standInFor.add(peer) : standInFor.remove(peer)) {
            schedule();
        }
    }

    boolean isStandingIn() {
        return !standInFor.isEmpty();
    }

    private void schedule() {
        if (scheduled.compareAndSet(false, true)) {
            machine.timer().after(REPORT_DELAY, () -> {
                scheduled.set(false);
                report();
            });
        }
    }

    /** Reports the current state without delay. Runs on the reporting thread. */
    void report() {
        Optional<Inputs> current = inputs;
        if (current.isEmpty()) {
            reports.election(ElectionReport.withoutGossip(ignoreExcludeLabel), List.of());
            return;
        }
        MemberMeta own = current.get().own();
        GroupSnapshot group = current.get().group();
        trackDeadPeers(group);
        updateHeartbeat(group);
        List<Problem> flapping = flaps.problems(machine.nanos().getAsLong());
        if (!flapping.isEmpty()) {
            schedule();
        }
        boolean isReporter =
                group.live().stream().filter(peer -> peer.compareTo(node) < 0).count() < MAX_REPORTERS;
        reports.election(
                new ElectionReport(
                        own.rulesInUse(),
                        ignoreExcludeLabel,
                        port,
                        own.isStartingUnder(RuleSet.of(own.rulesInUse())),
                        !own.truncated(),
                        interfaces(own),
                        isReporter ? Map.copyOf(deadSince) : Map.of(),
                        Set.copyOf(standInFor),
                        heartbeat,
                        Optional.of(FailoverTime.effective(FailoverTime.of(own).orElse(FailoverTime.DEFAULT), group))),
                Stream.concat(blockedPeers(group).stream(), isReporter ? flapping.stream() : Stream.of())
                        .toList());
    }

    /**
     * To the other speakers, a node behind a firewall looks like a dead one. So a speaker that reaches at most half of the
     * group keeps writing the time. The last value remains until it expires, while its peers report the rejoin.
     */
    private void updateHeartbeat(GroupSnapshot group) {
        long reached = 1
                + group.peers().values().stream()
                        .filter(peer -> peer.status() == GroupSnapshot.Status.ALIVE)
                        .count();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        heartbeat = group.phase() != GroupSnapshot.Phase.STARTING && 2 * reached <= speakerCount.getAsInt()
                ? Optional.of(now)
                : heartbeat.filter(
                        last -> last.plus(ElectionReport.HEARTBEAT_TIMEOUT).isAfter(now));
        if (heartbeat.isPresent()) {
            schedule();
        }
    }

    private void trackDeadPeers(GroupSnapshot group) {
        Set<String> dead = new HashSet<>();
        group.peers().forEach((name, peer) -> {
            if (peer.status() == GroupSnapshot.Status.DEAD) {
                dead.add(name);
                deadSince.computeIfAbsent(
                        name,
                        _ -> Instant.now()
                                .minusNanos(machine.nanos().getAsLong() - peer.since())
                                .truncatedTo(ChronoUnit.SECONDS));
            }
        });
        deadSince.keySet().retainAll(dead);
    }

    private List<Problem> blockedPeers(GroupSnapshot group) {
        long now = machine.nanos().getAsLong();
        blocked.replaceAll((peer, time) -> deadSince.containsKey(peer) ? now : time);
        blocked.entrySet().removeIf(entry -> {
            Duration hold = group.peers().containsKey(entry.getKey()) ? BLOCKED_HOLD_TIME : NEVER_JOINED_HOLD_TIME;
            return now - entry.getValue() > hold.toNanos();
        });
        if (!blocked.isEmpty()) {
            schedule();
        }
        return blocked.keySet().stream()
                .filter(peer -> !group.isLive(peer) || flaps.hasDiedRepeatedly(peer))
                .sorted()
                .map(peer -> new Problem(
                        Severity.ERROR,
                        "GossipBlocked",
                        peer,
                        "gossip cannot reach node " + peer + ", whose speaker still sends proof frames",
                        "Allow TCP and UDP port " + port + " between all nodes"))
                .toList();
    }

    private static List<UsableInterface> interfaces(MemberMeta own) {
        return own.interfaces().stream()
                .flatMap(
                        link -> link
                                .reach()
                                .map(reach -> new UsableInterface(link.name(), reach.families(), reach.networks()))
                                .stream())
                .toList();
    }
}
