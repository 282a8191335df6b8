package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta.GatewayDigests;
import dev.metallbj.speaker.netlink.Gateways;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the addresses of the nodes' gateways, which no speaker may claim (behaviour 7.4). Not every node has a route
 * through every gateway, so speakers gossip those that are in a pool. Owned by the announcer's loop thread.
 */
final class GatewayTracker {
    private static final int MAX_CLAIMED_BY_ROUTER = 32;

    private final Consumer<Notice> notices;

    /** The IPv6 addresses that a router has advertised as its own, and that no speaker has claimed since. */
    private final SequencedSet<IpAddress> claimedByRouter = new LinkedHashSet<>();

    private Set<IpAddress> own = Set.of();
    private Set<IpAddress> inPools = Set.of();
    private Set<Integer> gossiped = Set.of();
    private Set<Integer> gossipedClaims = Set.of();
    private boolean hasLinkLocal;

    GatewayTracker(Consumer<Notice> notices) {
        this.notices = notices;
    }

    /**
     * Applies a change of the routes, the pools, the Nodes or the speakers.
     *
     * @param isAssigned tests whether a Service has an IP, which it keeps for a while after the IP has left its pool
     */
    void follow(
            Gateways gateways,
            Set<IpAddress> nodeAddresses,
            Config config,
            GroupSnapshot group,
            Predicate<IpAddress> isAssigned) {
        own = gateways.routers(nodeAddresses);
        hasLinkLocal = gateways.hasLinkLocal();
        setInPools(own.stream()
                .filter(ip -> config.poolOf(ip).isPresent() || isAssigned.test(ip))
                .collect(Collectors.toSet()));
        // A speaker that is down counts too, because its node may be the only one that uses the gateway.
        gossiped = group.peers().values().stream()
                .flatMap(peer -> peer.meta().stream())
                .flatMap(meta -> meta.gateways().nextHops().stream())
                .collect(Collectors.toSet());
        gossipedClaims = group.peers().values().stream()
                .filter(GroupSnapshot.Peer::isLive)
                .flatMap(peer -> peer.meta().stream())
                .flatMap(meta -> meta.gateways().claimed().stream())
                .collect(Collectors.toSet());
    }

    /** Forgets the addresses that are in no pool, and that no Service has any more. */
    void removeUnused(Config config, Predicate<IpAddress> isAssigned) {
        claimedByRouter.removeIf(ip -> config.poolOf(ip).isEmpty() && !isAssigned.test(ip));
        if (!inPools.isEmpty()) {
            setInPools(inPools.stream()
                    .filter(ip -> config.poolOf(ip).isPresent() || isAssigned.test(ip))
                    .collect(Collectors.toSet()));
        }
    }

    private void setInPools(Set<IpAddress> current) {
        if (!current.equals(inPools)) {
            inPools = current;
            notices.accept(new Notice.GatewaysInPools(current));
        }
    }

    /** Returns the digests that this speaker gossips. */
    GatewayDigests digests() {
        return inPools.isEmpty() && claimedByRouter.isEmpty()
                ? GatewayDigests.NONE
                : new GatewayDigests(digests(inPools), digests(claimedByRouter));
    }

    private static Set<Integer> digests(Set<IpAddress> ips) {
        return ips.stream().map(GatewayTracker::digest).collect(Collectors.toSet());
    }

    /** Returns whether the IP is the next hop of a route on any node. */
    boolean isNextHop(IpAddress ip) {
        return own.contains(ip) || !gossiped.isEmpty() && gossiped.contains(digest(ip));
    }

    /** Returns whether only a probe can show that the IP belongs to a gateway. */
    boolean mayBeHidden(IpAddress ip) {
        return hasLinkLocal && !ip.isV4();
    }

    /** Returns whether any live speaker has heard a router claim the IP. A new speaker has not heard it yet. */
    boolean isSuspect(IpAddress ip) {
        return isClaimedByRouter(ip) || !ip.isV4() && !gossipedClaims.isEmpty() && gossipedClaims.contains(digest(ip));
    }

    /** Returns whether this speaker has heard a router claim the IP. */
    boolean isClaimedByRouter(IpAddress ip) {
        return claimedByRouter.contains(ip);
    }

    /** Adds the IPs for which a speaker's claim would show that the router has given them up. */
    void watched(Set<IpAddress> out) {
        out.addAll(claimedByRouter);
    }

    void setClaimedByRouter(IpAddress ip, boolean isClaimed) {
        if (!isClaimed) {
            claimedByRouter.remove(ip);
            return;
        }
        claimedByRouter.addLast(ip);
        if (claimedByRouter.size() > MAX_CLAIMED_BY_ROUTER) {
            claimedByRouter.removeFirst();
        }
    }

    private static int digest(IpAddress ip) {
        return NetworkDigest.of(ip).digest();
    }
}
