package dev.metallbj.speaker.membership;

import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.SilenceReport;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * How long this node may be silent before other nodes take over its IPs (behaviour 7.8). It starts at
 * {@code --failover-time}, and grows after a silence that caused a false failover or came close to one. A speaker
 * cannot tell whether its node or only its process was paused, so its peers report the silence afterwards, and it
 * gossips its new value.
 *
 * <p>A starting speaker asks for nearly as much time as MetalLB allows, and learns nothing. With a CPU limit, its startup work
 * leaves gossip too little CPU time to respond at once.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class FailoverTime {
    /** The shortest time that a user can set. */
    public static final Duration MIN = Duration.ofMillis(100);

    /**
     * The default of most nodes, which the {@code fast} gossip profile achieves unchanged. It applies to every speaker
     * that gossips no time, whichever default the reader has.
     */
    public static final Duration DEFAULT = Duration.ofMillis(300);

    /** The default of a node that falls silent in normal operation: a virtual machine, or a node on Wi-Fi. */
    public static final Duration TOLERANT_DEFAULT = Duration.ofSeconds(3);

    /** The longest time that a user can set, or another speaker can ask for. */
    public static final Duration MAX = Duration.ofSeconds(10);

    /** The part of a failover that follows the detection, and that shorter timers do not shorten. */
    private static final long TAKEOVER_MILLIS = 15;

    /** MetalLB does not tolerate a longer pause either. */
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    /** Together with the takeover, this stays below MetalLB's five seconds. */
    private static final Duration MAX_LEARNED = Duration.ofMillis(4_500);

    /** The longest time from the end of a pause until the report of it arrives. */
    private static final Duration REPORT_DELAY = Duration.ofSeconds(1);

    /** A shorter silence is harmless, or is another speaker's report of the one that was just learned. */
    private static final double MIN_SILENCE_SHARE = 0.6;

    /** When the nodes whose IPs this one has taken over were last heard. */
    private final Map<String, Long> silentSince = new HashMap<>();

    private Duration current;
    private long joiningAt;
    private boolean isStarting = true;

    /** @param configured from {@link #MIN} to {@link #MAX} */
    public FailoverTime(Duration configured, long now) {
        this.current = configured;
        this.joiningAt = now;
    }

    /** Returns the time that a speaker asks for; empty for {@link #DEFAULT}. */
    public static Optional<Duration> of(MemberMeta meta) {
        long millis = meta.takeovers().failoverMillis();
        return millis <= 0
                ? Optional.empty()
                : Optional.of(Duration.ofMillis(Math.clamp(millis, MIN.toMillis(), MAX.toMillis())));
    }

    /** Returns the failover time of another node, which may differ from this node's. */
    public static Duration of(GroupSnapshot group, String node) {
        return group.meta(node).flatMap(FailoverTime::of).orElse(DEFAULT);
    }

    /** Shortens a detection timer, if the configured failover time is below the default. */
    public static Duration scale(Duration timer, Duration configured) {
        return timer.multipliedBy(Math.min(configured.toMillis(), DEFAULT.toMillis()) - TAKEOVER_MILLIS)
                .dividedBy(DEFAULT.toMillis() - TAKEOVER_MILLIS);
    }

    /** Returns by how much the configured failover time exceeds the default, or zero. */
    public static Duration excess(Duration configured) {
        return Collections.max(List.of(configured.minus(DEFAULT), Duration.ZERO));
    }

    /** Returns how long gossip waits for a silent node that has this failover time. */
    public static Duration allowedSilence(Duration failoverTime) {
        return failoverTime.compareTo(DEFAULT) < 0 ? scale(DEFAULT, failoverTime) : failoverTime;
    }

    /** Returns the time that applies, which is longer than the requested one with a slower gossip profile. */
    public static Duration effective(Duration requested, GroupSnapshot group) {
        return Collections.max(List.of(requested, Duration.ofNanos(group.fenceNanos())));
    }

    /** Returns this node's failover time. */
    public Duration current() {
        return current;
    }

    /** Returns the value of {@link MemberMeta.Takeovers#failoverMillis} for this speaker. */
    public long gossiped() {
        Duration requested = isStarting ? Collections.max(List.of(current, MAX_LEARNED)) : current;
        return requested.equals(DEFAULT) ? 0 : requested.toMillis();
    }

    /** Returns whether {@link #started} has not been called yet. */
    public boolean isStarting() {
        return isStarting;
    }

    /** Records that this speaker has finished its startup work. */
    public void started(long now) {
        isStarting = false;
        joiningAt = now;
    }

    /** Records that this node has taken over from a dead one, which was last heard at the given time. */
    public void tookOver(String node, long heardAt) {
        silentSince.put(node, heardAt);
    }

    /**
     * Passes on a message for each node that has returned soon after this one took over from it.
     *
     * @param isJoining whether this speaker is starting or has lost carrier. Neither its own silence nor that of
     *     another node is then a pause
     */
    public void follow(GroupSnapshot group, boolean isJoining, long now, BiConsumer<String, SilenceReport> out) {
        joiningAt = isJoining ? now : joiningAt;
        silentSince.values().removeIf(since -> isJoining || now - since > MAX_PAUSE.toNanos());
        for (String node : List.copyOf(silentSince.keySet())) {
            if (group.isLive(node)) {
                Duration silence = Duration.ofNanos(now - Objects.requireNonNull(silentSince.remove(node)));
                // A node with a long round trip is never silent for long, but has still exceeded its failover time.
                Duration exceeded = of(group, node);
                out.accept(node, new SilenceReport(Collections.max(List.of(silence, exceeded)), true));
            }
        }
    }

    /** Processes another speaker's message. Returns whether the failover time has grown. */
    public boolean learn(SilenceReport message, long now) {
        Duration wanted = Collections.min(List.of(message.length().multipliedBy(2), MAX_LEARNED));
        boolean grows = !isStarting
                && now - joiningAt > message.length().plus(REPORT_DELAY).toNanos()
                && message.length().toMillis() >= MIN_SILENCE_SHARE * current.toMillis()
                && wanted.compareTo(current) > 0;
        current = grows ? wanted : current;
        return grows;
    }
}
