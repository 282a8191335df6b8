package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.probe.FrameBudget;
import dev.metallbj.speaker.layer2.probe.ProbeRound;
import dev.metallbj.speaker.membership.GossipHealth;
import dev.metallbj.speaker.membership.StallTracker;
import dev.metallbj.speaker.netlink.Link;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the anti-spoofing check, which shows whether a segment's switches forward frames sent on behalf of another node.
 * Port security, ARP inspection and anti-spoofing filters drop them. The only evidence is another speaker's
 * acknowledgement. The check runs in advance, every ten minutes, and at the start of each stand-in. A blocked interface
 * is checked again once a minute.
 */
final class SpoofChecker {
    /** For when clients are waiting and there is no earlier result. */
    private static final ProbeRound.Pace URGENT = new ProbeRound.Pace(3, 100);
    /** For an interface that has passed before. A speaker with a 100m CPU limit may acknowledge late. */
    private static final ProbeRound.Pace URGENT_IF_OPEN = new ProbeRound.Pace(4, 150);
    /** For a periodic check, for which no client waits. */
    private static final ProbeRound.Pace PERIODIC = new ProbeRound.Pace(8, 400);

    private static final long CHECK_INTERVAL = Duration.ofMinutes(10).toNanos();

    /** Limits the repetitions of a check, because a speaker with a CPU limit may always be late. */
    private static final long MAX_REPEAT_TIME = Duration.ofSeconds(2).toNanos();

    /** A speaker that is short of CPU time is far more likely than a switch whose settings have just changed. */
    private static final long MAX_REPEAT_TIME_IF_OPEN = Duration.ofSeconds(10).toNanos();

    private static final long BLOCKED_CHECK_INTERVAL = Duration.ofMinutes(1).toNanos();

    /** The first retry is quick: a new speaker briefly has no witness, and may have to stand in soon. */
    private static final long INITIAL_BACKOFF = Duration.ofMillis(100).toNanos();

    private static final long MAX_BACKOFF = Duration.ofSeconds(30).toNanos();

    /** The result for an interface. */
    enum Result {
        /** Not checked yet, or no speaker could have acknowledged the check. */
        UNKNOWN,
        OPEN,
        CLOSED
    }

    /** Shows whether an acknowledgement could have arrived in time. */
    interface Witnesses {
        /** Sends a request to the speakers that receive the interface's check. */
        void poll(String interfaceName);

        /** Returns when a speaker last responded to a request. */
        long respondedAt();
    }

    private static final class Segment {
        final String name;
        final MacAddress own;
        final StallTracker stalls;
        Result result = Result.UNKNOWN;
        List<SpoofCheckFrame> frames = List.of();
        ProbeRound round = PERIODIC.startAt(0);
        long startedAt;
        long polledAt;
        long nextCheck = Long.MIN_VALUE;
        long backoff = INITIAL_BACKOFF;

        /** Whether clients wait for the running check. Its timeout is then too short to be conclusive. */
        boolean isUrgent;

        /** False for what may be a local device, whose failed check is not worth a warning. */
        boolean isExpectedToPass;

        boolean isReportedClosed;

        Segment(String name, MacAddress own, StallTracker stalls) {
            this.stalls = stalls;
            this.name = name;
            this.own = own;
        }
    }

    private final Map<String, Segment> segments = new HashMap<>();
    private final Map<String, Boolean> results = new LinkedHashMap<>();
    private final GossipHealth gossip;
    private final Witnesses witnesses;
    private boolean changed;

    SpoofChecker(GossipHealth gossip, Witnesses witnesses) {
        this.gossip = gossip;
        this.witnesses = witnesses;
    }

    /**
     * Applies the open interfaces. A reopened interface may be on another switch port, so its result is discarded.
     *
     * @param speakers the MAC addresses of the live speakers; silence from any other proves nothing
     */
    void follow(Collection<Link> open, Set<MacAddress> speakers) {
        for (Segment segment : List.copyOf(segments.values())) {
            if (open.stream()
                    .noneMatch(link ->
                            link.name().equals(segment.name) && link.mac().equals(segment.own))) {
                segments.remove(segment.name);
                if (segment.isReportedClosed) {
                    results.put(segment.name, true);
                }
            }
            boolean isAwaited = segment.isUrgent && !segment.frames.isEmpty();
            segment.frames = segment.frames.stream()
                    .filter(frame -> speakers.contains(frame.witness()))
                    .toList();
            changed |= isAwaited && segment.frames.isEmpty();
        }
        open.forEach(link ->
                segments.computeIfAbsent(link.name(), name -> new Segment(name, link.mac(), new StallTracker(gossip))));
    }

    /** Returns the interfaces that have got a conclusive result since the last call, with that result. */
    Map<String, Boolean> takeResults() {
        Map<String, Boolean> taken = Map.copyOf(results);
        results.clear();
        return taken;
    }

    Result resultOf(String interfaceName) {
        Segment segment = segments.get(interfaceName);
        return segment == null ? Result.UNKNOWN : segment.result;
    }

    /** Makes {@link #takeResults} report a failed periodic check of the interface. */
    void expectToPass(String interfaceName) {
        Optional.ofNullable(segments.get(interfaceName)).ifPresent(segment -> segment.isExpectedToPass = true);
    }

    /** Returns the interfaces that are due for a periodic check. */
    List<String> due(long now) {
        return segments.values().stream()
                .filter(segment -> segment.frames.isEmpty() && now >= segment.nextCheck)
                .map(segment -> segment.name)
                .toList();
    }

    /**
     * Starts a check, unless one that is at least as urgent is running. An urgent check replaces a periodic one, whose
     * only witness may be the speaker that is leaving.
     *
     * @param mac the MAC address of the node that owns the IP
     * @param receivers the speakers on the same segment; nothing happens if there are none
     * @param isUrgent whether clients are waiting for the result
     */
    void startCheck(
            String interfaceName,
            IpAddress ip,
            MacAddress mac,
            Collection<MacAddress> receivers,
            boolean isUrgent,
            long now) {
        Segment segment = segments.get(interfaceName);
        if (segment == null || receivers.isEmpty() || !segment.frames.isEmpty() && (segment.isUrgent || !isUrgent)) {
            return;
        }
        segment.frames = receivers.stream()
                .map(witness -> new SpoofCheckFrame(ip, mac, interfaceName, witness))
                .toList();
        segment.isUrgent = isUrgent;
        segment.round = (!isUrgent ? PERIODIC : segment.result == Result.OPEN ? URGENT_IF_OPEN : URGENT).startAt(now);
        segment.startedAt = now;
        segment.stalls.start();
        segment.nextCheck = now + CHECK_INTERVAL;
    }

    /** Records that the IP has a new owner, which may be its first. */
    void moved(IpAddress ip, long now) {
        for (Segment segment : segments.values()) {
            if (segment.result == Result.UNKNOWN && segment.frames.isEmpty()) {
                // The backoff has grown while no other speaker had an IP, but a rollout may need the result soon.
                segment.backoff = INITIAL_BACKOFF;
                segment.nextCheck = Math.min(segment.nextCheck, now + INITIAL_BACKOFF);
            }
            // A proxy would learn the IP's old MAC address from a running check.
            if (!segment.isUrgent
                    && segment.frames.stream().anyMatch(frame -> frame.ip().equals(ip))) {
                segment.frames = List.of();
                postpone(segment.name, now);
            }
        }
    }

    /** Checks a blocked interface again at once. */
    void recheck(String interfaceName, long now) {
        Optional.ofNullable(segments.get(interfaceName))
                .filter(segment -> segment.isReportedClosed)
                .ifPresent(segment -> segment.nextCheck = now);
    }

    /** Postpones a check for which there is no witness. */
    void postpone(String interfaceName, long now) {
        Segment segment = segments.get(interfaceName);
        if (segment != null) {
            segment.nextCheck = now + segment.backoff;
            segment.backoff = Math.min(2 * segment.backoff, MAX_BACKOFF);
        }
    }

    /** Records that another speaker has received the interface's check. */
    void acknowledged(String interfaceName) {
        Optional.ofNullable(segments.get(interfaceName)).ifPresent(segment -> end(segment, Result.OPEN));
    }

    /** Ends the checks that have timed out. */
    void conclude(long now) {
        for (Segment segment : segments.values()) {
            if (segment.frames.isEmpty() || !segment.round.isOver(now)) {
                continue;
            }
            if (segment.isUrgent && mayStillBeAcknowledged(segment, now - segment.startedAt)) {
                segment.round = URGENT_IF_OPEN.startAt(now);
            } else {
                end(segment, Result.CLOSED);
                segment.nextCheck = now + BLOCKED_CHECK_INTERVAL;
            }
        }
    }

    private boolean mayStillBeAcknowledged(Segment segment, long elapsed) {
        // A late gossip thread may not have read the acknowledgement. A stall in an earlier round counts too.
        boolean wasLate = segment.stalls.delay() > 0;
        return segment.result == Result.OPEN
                ? (wasLate || witnesses.respondedAt() < segment.polledAt) && elapsed < MAX_REPEAT_TIME_IF_OPEN
                : wasLate && elapsed < MAX_REPEAT_TIME;
    }

    private void end(Segment segment, Result result) {
        segment.frames = List.of();
        changed |= segment.result != result;
        segment.result = result;
        boolean isClosed = result == Result.CLOSED;
        if (isClosed != segment.isReportedClosed && (!isClosed || segment.isExpectedToPass && !segment.isUrgent)) {
            segment.isReportedClosed = isClosed;
            results.put(segment.name, !isClosed);
        }
    }

    /** Returns whether a result has changed, or an urgent check has lost its witnesses, since the last call. */
    boolean takeChanged() {
        boolean taken = changed;
        changed = false;
        return taken;
    }

    /** Passes on the frames to send now. The witnesses of an interface get them in rotation. */
    void collect(FrameBudget budget, long now, Consumer<SpoofCheckFrame> out) {
        for (Segment segment : segments.values()) {
            if (!segment.frames.isEmpty()
                    && segment.round.takeProbe(
                            now, () -> budget.take(segment.name, FrameBudget.Purpose.HAND_OVER, now))) {
                out.accept(segment.frames.get(segment.round.probesSent() % segment.frames.size()));
                if (segment.isUrgent && segment.round.probesSent() == URGENT_IF_OPEN.probes()) {
                    segment.polledAt = now;
                    witnesses.poll(segment.name);
                }
            }
        }
    }

    /** Returns when this class has work next. */
    long nextDue() {
        long next = Long.MAX_VALUE;
        for (Segment segment : segments.values()) {
            next = Math.min(next, segment.frames.isEmpty() ? segment.nextCheck : segment.round.nextDue());
        }
        return next;
    }
}
