package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Hides a loss of carrier from the election until it has lasted for the failover time (behaviour 6.6). Otherwise this
 * speaker would withdraw its IPs, and the other speakers would take them as soon as gossip reports that. Owned by the
 * announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class CarrierLossFilter {
    private record Remainder(long unused, long endedAt) {}

    private final GossipCarrier carrier;
    private final long gossipGracePeriod;

    /** Gossip reports the loss of another interface at once, which must not take longer with the default setting. */
    private final long otherGracePeriod;

    /** When the grace period of each interface ends, by index. */
    private Map<Integer, Long> deadlines = Map.of();

    /** The grace periods that ended less than a failover time ago. A link that keeps flapping gets no new one. */
    private final Map<Integer, Remainder> remainders = new HashMap<>();

    /** @param failoverTime {@code --failover-time} */
    public CarrierLossFilter(GossipCarrier carrier, Duration failoverTime) {
        this.carrier = carrier;
        this.gossipGracePeriod = failoverTime.toNanos();
        this.otherGracePeriod = FailoverTime.excess(failoverTime).toNanos();
    }

    /**
     * Returns the interfaces that count as open.
     *
     * @param before the previous result
     * @param open those on which the speaker can reply now
     */
    public OpenInterfaces apply(OpenInterfaces before, OpenInterfaces open, Links links, long now) {
        if (deadlines.isEmpty() && open.equals(before)) {
            return before;
        }
        remainders.values().removeIf(remainder -> now - remainder.endedAt() >= gossipGracePeriod);
        Map<Integer, Long> running = new HashMap<>();
        Map<IpFamily, List<Link>> counted = new EnumMap<>(IpFamily.class);
        for (IpFamily family : IpFamily.values()) {
            List<Link> all = new ArrayList<>(open.of(family));
            for (Link link : before.of(family)) {
                long deadline = deadlines.getOrDefault(link.index(), now + gracePeriod(link));
                if (all.stream().noneMatch(other -> other.index() == link.index())
                        && now < deadline
                        && hasLostCarrier(link, links)) {
                    running.put(link.index(), deadline);
                    all.add(link);
                }
            }
            all.sort(Comparator.comparingInt(Link::index));
            counted.put(family, List.copyOf(all));
        }
        deadlines.forEach((index, deadline) -> {
            if (!running.containsKey(index)) {
                remainders.put(index, new Remainder(deadline - now, now));
            }
        });
        deadlines = running;
        return counted.equals(before.byFamily()) ? before : new OpenInterfaces(counted);
    }

    private long gracePeriod(Link link) {
        Remainder remainder = remainders.get(link.index());
        if (remainder != null) {
            return remainder.unused();
        }
        return link.name().equals(carrier.interfaceName()) ? gossipGracePeriod : otherGracePeriod;
    }

    /** An interface that was removed, or has joined a bridge or a bond, does not return. */
    private boolean hasLostCarrier(Link link, Links links) {
        return links.byName(link.name())
                .filter(present -> present.index() == link.index() && present.isAnnounceable())
                .filter(present -> !present.isUp()
                        || present.name().equals(carrier.closedInterface())
                        || deadlines.containsKey(link.index()))
                .isPresent();
    }

    /** Returns when the next grace period ends. */
    public long nextDue() {
        return deadlines.isEmpty() ? Long.MAX_VALUE : Collections.min(deadlines.values());
    }
}
