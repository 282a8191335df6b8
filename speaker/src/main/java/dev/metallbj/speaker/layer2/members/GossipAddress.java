package dev.metallbj.speaker.layer2.members;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.telemetry.AnnouncementLog;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Detects that the node has lost its gossip address, for example because DHCP assigned another one. No other speaker
 * can reach this one after that. Owned by the announcer's loop thread.
 */
public final class GossipAddress {
    /** An address can disappear briefly, when a DHCP lease is renewed late or an interface is reconfigured. */
    private static final long GRACE_PERIOD = Duration.ofSeconds(5).toNanos();

    private static final long REPEAT_INTERVAL = Duration.ofMinutes(10).toNanos();

    /** The problem explains the lost peers, so it lasts until gossip has found them and all speakers have reported that. */
    private static final long REJOIN_PERIOD = Duration.ofSeconds(5).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private final Optional<IpAddress> address;
    private final AnnouncementLog log;

    /** The node's addresses when it last had the gossip address; empty if it never has. */
    private Map<IpAddress, String> beforeLoss = Map.of();

    private long logAt = NEVER;
    private boolean isLogged;
    private long problemEndsAt = NEVER;

    /** @param address {@code --ml-bindaddr}; empty without gossip */
    public GossipAddress(Optional<IpAddress> address, AnnouncementLog log) {
        this.address = address;
        this.log = log;
    }

    /** Checks the address in each iteration. Gossip itself reports an address that never existed. */
    public void check(Links links, GroupSnapshot group, long now) {
        if (address.isEmpty()) {
            return;
        }
        if (links.local().containsKey(address.get())) {
            present(address.get(), now);
            beforeLoss = links.local();
        } else if (!beforeLoss.isEmpty()) {
            missing(address.get(), links, group, now);
        }
    }

    private void present(IpAddress ip, long now) {
        if (isLogged) {
            log.gossipAddressBack(ip);
        }
        isLogged = false;
        logAt = NEVER;
        if (now >= problemEndsAt) {
            problemEndsAt = NEVER;
            log.endGossipAddressProblem(ip);
        } else if (problemEndsAt != NEVER) {
            log.softenGossipAddressProblem(ip);
        }
    }

    private void missing(IpAddress ip, Links links, GroupSnapshot group, long now) {
        boolean isReplaced = links.local().entrySet().stream()
                .anyMatch(entry -> entry.getKey().family() == ip.family()
                        && entry.getValue().equals(beforeLoss.get(ip))
                        && !beforeLoss.containsKey(entry.getKey()));
        logAt = logAt == NEVER ? now + GRACE_PERIOD : logAt;
        if (now >= logAt) {
            isLogged = true;
            logAt = now + REPEAT_INTERVAL;
            log.gossipAddressGone(ip, isReplaced);
        }
        if (isLogged || group.peers().values().stream().anyMatch(peer -> peer.status() != Status.ALIVE)) {
            problemEndsAt = now + REJOIN_PERIOD;
            log.beginGossipAddressProblem(ip, isReplaced);
        }
    }
}
