package dev.metallbj.election;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Turns the history of the Nodes' Ready conditions into the inputs of {@link Forwarding} (behaviour 5.12).
 *
 * <p>Around an outage of the control plane, the Nodes become NotReady and Ready one by one, although none forwards
 * better than another. The conditions have therefore <em>settled</em> only when they stop changing, or all Nodes are
 * Ready. The first ones count as settled, so that a restarted speaker agrees with the others.
 *
 * <p>Pure and not thread-safe. Times are monotonic nanoseconds.
 */
public final class ReadinessTracker {
    /** The value of {@link #nextDue} if only a change of a Node can change a result. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The default of {@code --boot-delay}. */
    public static final Duration DEFAULT_BOOT_DELAY = Duration.ofMinutes(1);

    /** A slow machine needs minutes from the start of its kernel to that of its first Pods. */
    private static final Duration MAX_BOOT_TIME = Duration.ofMinutes(5);

    /** Twice the interval at which a kubelet updates its Node. */
    private static final long QUIET_PERIOD = Duration.ofSeconds(20).toNanos();

    /** A Node whose condition keeps changing must not hide the failure of another. */
    private static final long MAX_UNSETTLED_PERIOD = Duration.ofSeconds(60).toNanos();

    private final long bootDelay;
    private final Set<String> recent = new HashSet<>();
    private final Set<String> lasting = new HashSet<>();
    private Set<String> current = Set.of();
    private Set<String> settled = Set.of();
    private long settlesAt = NEVER;
    private long settlesAtLatest = Long.MIN_VALUE;
    private long bootEndsAt = NEVER;

    /** @param bootDelay how long this node counts as booting once it is Ready; zero unless the machine has just booted */
    public ReadinessTracker(Duration bootDelay) {
        this.bootDelay = bootDelay.toNanos();
    }

    /** Returns whether a speaker that starts at this uptime may have started before the network plugin. */
    public static boolean hasJustBooted(Duration uptime) {
        return uptime.compareTo(MAX_BOOT_TIME) < 0;
    }

    /**
     * Applies the current conditions. Call it after each change of a Node, and at {@link #nextDue}.
     *
     * @param notReady the Nodes whose Ready condition is {@code False} or {@code Unknown}
     * @param hasBeenReady whether this speaker's Node has been Ready since the speaker started
     */
    public void follow(Set<String> notReady, boolean hasBeenReady, long now) {
        if (hasBeenReady) {
            bootEndsAt = Math.min(bootEndsAt, now + bootDelay);
        }
        if (!notReady.equals(current)) {
            current = Set.copyOf(notReady);
            recent.addAll(current);
            lasting.retainAll(current);
            settlesAtLatest = Math.min(settlesAtLatest, now + MAX_UNSETTLED_PERIOD);
            settlesAt = Math.min(settlesAtLatest, now + QUIET_PERIOD);
        }
        if (now >= settlesAt || current.isEmpty()) {
            settled = current;
            recent.retainAll(current);
            lasting.addAll(current);
            settlesAt = NEVER;
            settlesAtLatest = NEVER;
        }
    }

    /** Returns the Nodes that have been NotReady at any time since the conditions last settled. */
    public Set<String> recentlyNotReady() {
        return Set.copyOf(recent);
    }

    /** Returns the Nodes that have been NotReady ever since the conditions last settled. */
    public Set<String> lastinglyNotReady() {
        return Set.copyOf(lasting);
    }

    /** Returns whether the Node was NotReady when the conditions last settled. */
    public boolean hasSettledAsNotReady(String node) {
        return settled.contains(node);
    }

    /** Returns whether this node's network plugin may still be starting after a boot. */
    public boolean isBooting(long now) {
        return bootDelay > 0 && now < bootEndsAt;
    }

    /** Returns when a result changes next without a change of a Node, as of the last {@link #follow} at this time. */
    public long nextDue(long now) {
        return Math.min(settlesAt, isBooting(now) ? bootEndsAt : NEVER);
    }
}
