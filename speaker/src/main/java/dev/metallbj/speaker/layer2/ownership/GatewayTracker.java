package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.speaker.layer2.plan.Notice;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta.GatewayDigests;
import dev.metallbj.speaker.netlink.Gateways;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Tracks the addresses of the nodes' next hops (behaviour 7.4). Not every node has every route, so speakers
 * gossip those that are in a pool. Owned by the announcer's loop thread.
 */
final class GatewayTracker {
    private static final int MAX_CLAIMED_BY_ROUTER = 32;

    /**
     * A node's route through an IP.
     *
     * @param isDefault whether the IP is withheld without a probe. Any other route may lead to a Service on purpose
     */
    record Route(String node, boolean isDefault) {}

    private final String node;
    private final Consumer<Notice> notices;

    /** The IPv6 addresses that a router has advertised as its own, and that no speaker has claimed since. */
    private final SequencedSet<IpAddress> claimedByRouter = new LinkedHashSet<>();

    /** The routes of all nodes, by the digest of the next hop. */
    private final Map<Integer, Route> routes = new HashMap<>();

    private final Set<Integer> gossipedSuspects = new HashSet<>();
    private final Set<IpAddress> inPools = new HashSet<>();
    private Set<IpAddress> defaults = Set.of();
    private Set<IpAddress> defaultsInPools = Set.of();
    private boolean hasLinkLocal;

    GatewayTracker(String node, Consumer<Notice> notices) {
        this.node = node;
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
        defaults = gateways.defaults();
        hasLinkLocal = gateways.hasLinkLocal();
        inPools.clear();
        routes.clear();
        gossipedSuspects.clear();
        for (IpAddress ip : gateways.nextHops()) {
            // Many network plugins route Pod traffic through the other nodes.
            if (!nodeAddresses.contains(ip)) {
                inPools.add(ip);
                routes.put(digest(ip), new Route(node, defaults.contains(ip)));
            }
        }
        group.peers().forEach((name, peer) -> peer.meta().ifPresent(meta -> add(name, peer.isLive(), meta.gateways())));
        removeUnused(config, isAssigned);
    }

    /** A speaker that is down may only be restarting, so its next hops still need a probe. */
    private void add(String peer, boolean isLive, GatewayDigests gossiped) {
        for (int digest : gossiped.nextHops()) {
            Route route = new Route(peer, isLive && !gossiped.claimed().contains(digest));
            routes.merge(digest, route, BinaryOperator.maxBy(Comparator.comparing(Route::isDefault)));
        }
        if (isLive) {
            gossipedSuspects.addAll(gossiped.claimed());
        }
    }

    /** Forgets the addresses that are in no pool, and that no Service has any more. */
    void removeUnused(Config config, Predicate<IpAddress> isAssigned) {
        Predicate<IpAddress> isUnused = ip -> config.poolOf(ip).isEmpty() && !isAssigned.test(ip);
        claimedByRouter.removeIf(isUnused);
        inPools.removeIf(isUnused);
        Set<IpAddress> current = inPools.stream().filter(defaults::contains).collect(Collectors.toSet());
        if (!current.equals(defaultsInPools)) {
            defaultsInPools = current;
            notices.accept(new Notice.GatewaysInPools(current));
        }
    }

    /** Returns the digests to gossip. The format requires the first set to have all next hops, also the claimed ones. */
    GatewayDigests digests() {
        if (inPools.isEmpty() && claimedByRouter.isEmpty()) {
            return GatewayDigests.NONE;
        }
        Set<IpAddress> suspects = new HashSet<>(inPools);
        suspects.addAll(claimedByRouter);
        suspects.removeAll(defaultsInPools);
        return new GatewayDigests(digests(inPools), digests(suspects));
    }

    private static Set<Integer> digests(Set<IpAddress> ips) {
        return ips.stream().map(GatewayTracker::digest).collect(Collectors.toSet());
    }

    /** Returns a route of any node through the IP, preferably a default route. */
    Optional<Route> routeVia(IpAddress ip) {
        return routes.isEmpty() ? Optional.empty() : Optional.ofNullable(routes.get(digest(ip)));
    }

    /** Returns whether only a probe can show that the IP belongs to a gateway. */
    boolean mayBeHidden(IpAddress ip) {
        return hasLinkLocal && !ip.isV4();
    }

    /** Returns whether the IP is a next hop, or any live speaker has heard a router claim it. */
    boolean isSuspect(IpAddress ip) {
        return isClaimedByRouter(ip)
                || routeVia(ip).isPresent()
                || !gossipedSuspects.isEmpty() && gossipedSuspects.contains(digest(ip));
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
