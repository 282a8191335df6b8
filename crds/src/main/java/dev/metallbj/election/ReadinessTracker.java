package dev.metallbj.election;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns the history of the Nodes' Ready conditions into the inputs of {@link Forwarding} (behaviour 5.12).
 *
 * <p>Each Node is timed separately. After an outage of the control plane, the Nodes return one by one, although none
 * forwards better than another. A Node therefore outranks those that shared its outage only when it has been Ready for a
 * while. The first conditions count as old, so that a restarted speaker agrees with the others.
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
    private static final long NOT_READY_PERIOD = Duration.ofSeconds(20).toNanos();

    /** A kubelet reports Ready at its first update after its Node watch is back, whose backoff reaches 60 s. */
    private static final long RETURN_PERIOD = Duration.ofSeconds(75).toNanos();

    /** A Node has become Ready at a time. Its outage had the given value of {@link #lastsFrom}. */
    private record Return(long at, long lastedFrom) {
        /** A Node that failed well before this one, or only as this one returned, has a fault of its own. */
        boolean sharedOutageWith(long otherLastsFrom) {
            return otherLastsFrom >= lastedFrom - NOT_READY_PERIOD
                    && otherLastsFrom <= Math.max(lastedFrom + NOT_READY_PERIOD, at);
        }

        long expiresAt() {
            return at + RETURN_PERIOD;
        }
    }

    private final long bootDelay;

    /** For each NotReady Node, from when that justifies a move. */
    private final Map<String, Long> lastsFrom = new HashMap<>();

    private final Map<String, Return> returns = new HashMap<>();
    private final Set<String> outranked = new HashSet<>();
    private Map<String, String> ready = Map.of();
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
     * @param readySince the other Nodes, each with its {@code lastTransitionTime}. That is never compared with a clock;
     *     a new value shows a return even if this speaker has missed the outage
     * @param hasBeenReady whether this speaker's Node has been Ready since the speaker started
     */
    public void follow(Set<String> notReady, Map<String, String> readySince, boolean hasBeenReady, long now) {
        if (hasBeenReady) {
            bootEndsAt = Math.min(bootEndsAt, now + bootDelay);
        }
        boolean isFirst = ready.isEmpty() && lastsFrom.isEmpty();
        notReady.forEach(node -> lastsFrom.putIfAbsent(node, isFirst ? now : now + NOT_READY_PERIOD));
        readySince.forEach((node, since) -> {
            if (!isFirst && !since.equals(ready.get(node))) {
                returns.put(node, new Return(now, lastsFrom.getOrDefault(node, now + NOT_READY_PERIOD)));
            }
        });
        returns.values().removeIf(each -> now >= each.expiresAt());
        lastsFrom.keySet().retainAll(notReady);
        outranked.retainAll(notReady);
        ready = readySince;
    }

    /** Returns the Nodes that are NotReady, and those that have not been Ready for long enough to outrank them. */
    public Set<String> recentlyNotReady() {
        Set<String> nodes = new HashSet<>(lastsFrom.keySet());
        returns.forEach((node, returned) -> {
            if (lastsFrom.values().stream().anyMatch(returned::sharedOutageWith)) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    /** Returns the Nodes that have been NotReady for longer than a kubelet needs to restart. */
    public Set<String> lastinglyNotReady(long now) {
        return lastsFrom.entrySet().stream()
                .filter(entry -> now >= entry.getValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /**
     * Records and returns whether the Node stays NotReady, and another speaker's Node outranks it. Once true, that holds
     * until the Node is Ready, also while the other speaker is replaced.
     */
    public boolean updateOutranked(String node, Members speakers, long now) {
        if (now >= lastsFrom.getOrDefault(node, NEVER)
                && !recentlyNotReady()
                        .containsAll(
                                ready.keySet().stream().filter(speakers::isLive).toList())) {
            outranked.add(node);
        }
        return outranked.contains(node);
    }

    /** Returns whether this node's network plugin may still be starting after a boot. */
    public boolean isBooting(long now) {
        return bootDelay > 0 && now < bootEndsAt;
    }

    /** Returns when a result changes next without a change of a Node, as of the last {@link #follow} at this time. */
    public long nextDue(long now) {
        return Stream.concat(
                        lastsFrom.values().stream(), returns.values().stream().map(Return::expiresAt))
                .filter(time -> time > now)
                .reduce(isBooting(now) ? bootEndsAt : NEVER, Math::min);
    }
}
