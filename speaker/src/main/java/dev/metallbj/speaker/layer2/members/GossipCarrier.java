package dev.metallbj.speaker.layer2.members;

import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.netlink.Carrier;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Detects carrier loss on the gossip interface. Until this speaker has rejoined, other nodes may own the IPs that it
 * announced there (behaviour 6.6). Owned by the announcer's loop thread.
 */
public final class GossipCarrier {
    private static final long POLL_INTERVAL = Duration.ofMillis(50).toNanos();

    private final Gossip gossip;
    private final long failoverTime;
    private final Supplier<Optional<Carrier>> carrier;
    private Optional<Carrier> seen = Optional.empty();
    private long nextPoll;
    private boolean carrierLost;
    private long lostAt;
    private boolean joinAwaited;
    private long joinAwaitedSince;

    /** @param carrier the carrier state of the gossip interface, if it is known */
    public GossipCarrier(Gossip gossip, Supplier<Optional<Carrier>> carrier, Duration failoverTime) {
        this.gossip = gossip;
        this.failoverTime = failoverTime.toNanos();
        this.carrier = carrier;
    }

    /** Checks the carrier. Call it at the start of each iteration. */
    public void poll(GroupSnapshot group, long now) {
        // Once the carrier is back, gossip reports the closed interface until the rejoin begins. That moves the IPs
        // off a flapping link, but after one long loss it would move them off a node that has recovered.
        boolean isLongLoss = carrierLost && now - lostAt > failoverTime;
        if ((isLongLoss || now - nextPoll >= 0) && group.phase() != Phase.OFF) {
            nextPoll = now + POLL_INTERVAL;
            carrier.get().ifPresent(present -> update(present, now));
        }
        if (joinAwaited && group.phase() != Phase.STARTING && group.joinedAt() - joinAwaitedSince >= 0) {
            joinAwaited = false;
        }
    }

    /** Returns whether this speaker may take over IPs. While the carrier is down, it may on other interfaces. */
    public boolean mayTakeOver(GroupSnapshot group) {
        return group.phase() == Phase.OFF || group.phase() != Phase.STARTING && !joinAwaited;
    }

    /** Returns the gossip interface while the speaker must not reply on it, otherwise the empty string. */
    public String closedInterface() {
        return carrierLost || joinAwaited ? interfaceName() : "";
    }

    /** Returns whether the gossip interface had no carrier at the last poll. */
    public boolean isDown() {
        return carrierLost;
    }

    /** Returns the interface that has the gossip address, or the empty string if it is not known. */
    public String interfaceName() {
        return seen.map(Carrier::interfaceName).orElse("");
    }

    private void update(Carrier present, long now) {
        // Each interface has its own counter, and the address can move to another interface.
        boolean hasFlapped = present.interfaceName().equals(interfaceName())
                && seen.filter(last -> last.changes() != present.changes()).isPresent();
        lostAt = carrierLost ? lostAt : now;
        carrierLost |= !present.up() || hasFlapped;
        seen = Optional.of(present);
        if (carrierLost && present.up()) {
            carrierLost = false;
            joinAwaited = true;
            joinAwaitedSince = now;
            gossip.rejoin();
        }
    }
}
