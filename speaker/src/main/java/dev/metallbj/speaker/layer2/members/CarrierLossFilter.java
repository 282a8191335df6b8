package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Hides an interface's loss of carrier or of a subnet from the election until it has lasted for the failover time
 * (behaviour 6.6). Otherwise this speaker would withdraw its IPs, and the other speakers would take them as soon as
 * gossip reports that. Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class CarrierLossFilter {
    private static final long NEVER = Long.MAX_VALUE;

    /**
     * The gossip interface.
     *
     * @param silence how long the other speakers had not heard this one before the loss, at most
     */
    public record GossipLink(String name, long silence) {}

    /**
     * An interface as the election sees it.
     *
     * @param isHidden whether this is its state from before the loss
     * @param used how much of its grace period it had used when it was last hidden, at {@code hiddenAt}
     */
    private record Entry(Link link, Set<IpFamily> families, boolean isHidden, long used, long hiddenAt) {}

    private final Duration failoverTime;
    private Map<Integer, Entry> entries = Map.of();
    private OpenInterfaces lastUsable = OpenInterfaces.NONE;
    private long nextDue = NEVER;

    /** @param failoverTime {@code --failover-time} */
    public CarrierLossFilter(Duration failoverTime) {
        this.failoverTime = failoverTime;
    }

    /** Returns the interfaces that count as open, given those on which the speaker can reply now. */
    public OpenInterfaces apply(OpenInterfaces usable, Links links, GossipLink gossip, long now) {
        if (nextDue == NEVER && usable.equals(lastUsable)) {
            return usable;
        }
        lastUsable = usable;
        nextDue = NEVER;
        Map<Integer, Entry> previous = entries;
        entries = new HashMap<>();
        OpenInterfaces open = usable;
        for (Link link : links.all()) {
            Entry before = previous.getOrDefault(link.index(), new Entry(link, Set.of(), false, 0, now));
            Set<IpFamily> families = usable.families(link);
            boolean isGossip = link.name().equals(gossip.name());
            long used = usedGracePeriod(before, isGossip ? gossip.silence() : 0, now);
            // Gossip reports the loss of another interface at once, which must not take longer with the default
            // setting.
            long left = (isGossip ? failoverTime : FailoverTime.excess(failoverTime)).toNanos() - used;
            if (left > 0 && isAwaited(before, link, families)) {
                entries.put(link.index(), new Entry(before.link(), before.families(), true, used, now));
                open = open.with(before.link(), before.families());
                nextDue = Math.min(nextDue, now + left);
            } else if (before.isHidden()) {
                entries.put(link.index(), new Entry(link, families, false, used, now));
            } else {
                entries.put(link.index(), new Entry(link, families, false, before.used(), before.hiddenAt()));
            }
        }
        return open;
    }

    /** A link that keeps flapping gets no new grace period, and none outlasts the other speakers' takeover. */
    private long usedGracePeriod(Entry entry, long silence, long now) {
        long elapsed = now - entry.hiddenAt();
        return entry.isHidden()
                ? entry.used() + elapsed
                : Math.max(silence, elapsed < failoverTime.toNanos() ? entry.used() : 0);
    }

    /** Returns whether the link has lost a family or a subnet that may return. A port of a bridge or bond does not. */
    private static boolean isAwaited(Entry before, Link link, Set<IpFamily> families) {
        return !before.families().isEmpty()
                && link.isAnnounceable()
                && link.name().equals(before.link().name())
                && !(families.containsAll(before.families())
                        && link.networks().containsAll(before.link().networks()));
    }

    /** Returns when the next grace period ends. */
    public long nextDue() {
        return nextDue;
    }
}
