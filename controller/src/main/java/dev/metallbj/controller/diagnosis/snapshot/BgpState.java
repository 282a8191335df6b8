package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The BGP configuration and the speakers' BGP reports.
 *
 * @param peers the BGPPeers, by name
 * @param advertisements all BGPAdvertisements, sorted by name, including those that the speakers reject
 * @param sessions the sessions of each node, including stale ones of stopped speakers
 * @param routes the ServiceBGPStatuses of each Service, sorted by node
 * @param lastRouteChange when a ServiceBGPStatus was last added or modified
 */
public record BgpState(
        Map<String, PeerInfo> peers,
        List<Advertisement> advertisements,
        Map<String, List<Session>> sessions,
        Map<ServiceKey, List<Route>> routes,
        Instant lastRouteChange) {
    public static final BgpState NONE = new BgpState(Map.of(), List.of(), Map.of(), Map.of(), Instant.EPOCH);

    /** A BGPPeer, with the IP families whose routes its sessions carry. */
    public record PeerInfo(Instant created, Set<IpFamily> families) {}

    /**
     * A BGPSessionState. The component names are JSON fields.
     *
     * @param router the peer's address, or the interface of an unnumbered session
     * @param state the RFC 4271 state, such as {@code Established}
     * @param bfd {@code Up} or {@code Down}; empty without BFD
     * @param reason why the session is down; empty while it is up and during the first attempt
     */
    public record Session(
            String node,
            String peer,
            String router,
            String state,
            String bfd,
            long routes,
            Instant since,
            String reason) {
        public boolean isUp() {
            return state.equals("Established");
        }

        public boolean isDownWith(String name) {
            return peer.equals(name) && !isUp();
        }
    }

    /** A node's route to a Service, with the BGPPeers that it is for. The component names are JSON fields. */
    public record Route(String node, List<String> peers) {
        /** Returns the distinct peers of the routes, sorted. */
        public static List<String> peersOf(Stream<Route> routes) {
            return List.copyOf(
                    routes.flatMap(route -> route.peers.stream()).collect(Collectors.toCollection(TreeSet::new)));
        }
    }

    public List<Route> routesOf(ServiceInfo service) {
        return routes.getOrDefault(service.key(), List.of());
    }

    /** Returns whether a peer gets routes of this family. That is assumed for a peer that is not known. */
    public boolean carries(String peer, IpFamily family) {
        PeerInfo info = peers.get(peer);
        return info == null || info.families.contains(family);
    }

    public boolean isUsed() {
        return !peers.isEmpty() || !advertisements.isEmpty();
    }

    /** Returns the advertisements that select the pool. */
    public List<Advertisement> advertisementsOf(String pool) {
        return advertisements.stream()
                .filter(advertisement -> advertisement.pools().contains(pool))
                .toList();
    }
}
