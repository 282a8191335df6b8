package dev.metallbj.controller.diagnosis.model;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.SharedIp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which BGP routes reach a router. The sessions and routes of a speaker that is not running do not count. */
public final class BgpModel {
    /** The reasons why a node's route does not reach a router, in the order in which a speaker checks them. */
    public enum Obstacle {
        NOT_SELECTED(
                "no BGPAdvertisement selects both the node and the Service",
                "add an entry to nodeSelectors or serviceSelectors of the pool's BGPAdvertisements"),
        NO_SPEAKER("the node has no live speaker", "restore the node and its speaker"),
        NO_NETWORK("the node has the condition NetworkUnavailable", "repair the node's network plugin"),
        EXCLUDED(
                "the node has the label " + NodeView.EXCLUDE_LABEL,
                "remove the label, or set the chart value speaker.ignoreExcludeLB=true"),
        NO_ENDPOINT(
                "externalTrafficPolicy is Local and the node has no ready endpoint",
                "run a Pod on a node that advertises the pool"),
        NO_PEER(
                "the node has no session with a peer of the BGPAdvertisement",
                "create a BGPPeer that selects the node, or add a peer to spec.peers of the BGPAdvertisement"),
        SHARED_IP("the IP is shared with a Service that has no endpoint on the node", SharedIp.SUGGESTED_FIX),
        NOT_REPORTED(
                "the speaker reports no route",
                "check that the sessions carry the IP's address family, and check the speaker's log"),
        SESSIONS_DOWN("the node's sessions are down", "correct the BGPPeer or the router");

        private final String text;
        private final String remedy;

        Obstacle(String text, String remedy) {
            this.text = text;
            this.remedy = remedy;
        }

        public String text() {
            return text;
        }

        public String remedy() {
            return remedy;
        }
    }

    private final ClusterSnapshot snapshot;
    private final BgpState bgp;
    private final NodeHealth health;
    private final ElectionModel election;
    private final boolean ignoresExcludeLabel;
    private final Map<String, List<Session>> byPeer = new TreeMap<>();

    /** Thousands of Services have equal routes, which are filtered once. */
    private final Map<List<Route>, List<Route>> sent = new HashMap<>();

    private final Map<List<Advertisement>, List<String>> peersIfAllDown = new HashMap<>();

    public BgpModel(ClusterSnapshot snapshot, NodeHealth health, ElectionModel election) {
        this.snapshot = snapshot;
        this.bgp = snapshot.bgp();
        this.health = health;
        this.election = election;
        ignoresExcludeLabel = health.ignoresExcludeLabel();
        bgp.peers().keySet().forEach(peer -> byPeer.put(peer, new ArrayList<>()));
        sessions()
                .forEach(session -> byPeer.computeIfAbsent(session.peer(), _ -> new ArrayList<>())
                        .add(session));
    }

    /** Returns all sessions, sorted by node and peer. */
    public List<Session> sessions() {
        return bgp.sessions().keySet().stream()
                .sorted()
                .flatMap(node -> sessions(node).stream())
                .toList();
    }

    public List<Session> sessions(String node) {
        return health.hasLiveSpeaker(node) ? bgp.sessions().getOrDefault(node, List.of()) : List.of();
    }

    /** Returns the sessions of each BGPPeer, sorted by name, including peers that have none. */
    public Map<String, List<Session>> sessionsByPeer() {
        return byPeer;
    }

    /** Returns the routes that reach a router, each with only those peers. An unreported session is up. */
    public List<Route> sentRoutes(ServiceInfo service) {
        return sent.computeIfAbsent(
                bgp.routesOf(service),
                routes -> routes.stream().flatMap(this::ifSent).toList());
    }

    private Stream<Route> ifSent(Route route) {
        List<String> peers = new ArrayList<>(route.peers());
        peers.removeIf(peer -> sessions(route.node()).stream().anyMatch(one -> one.isDownWith(peer)));
        return peers.isEmpty() || !health.hasLiveSpeaker(route.node())
                ? Stream.of()
                : Stream.of(new Route(route.node(), peers));
    }

    /** Returns whether any of the routes is for a peer that carries this family. */
    public boolean carries(List<Route> routes, IpFamily family) {
        for (Route route : routes) {
            for (String peer : route.peers()) {
                if (bgp.carries(peer, family)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns the peers that the Service's routes are for, if none of those routes reaches a router. */
    public List<String> unreachablePeers(ServiceInfo service) {
        if (bgp.routesOf(service).isEmpty()) {
            // Speakers write their statuses slowly, but a Service cannot have a route while all its sessions are down.
            return peersIfAllDown.computeIfAbsent(advertisements(service), this::findPeersIfAllDown);
        }
        Stream<Route> live = bgp.routesOf(service).stream().filter(route -> health.hasLiveSpeaker(route.node()));
        return sentRoutes(service).isEmpty() ? Route.peersOf(live) : List.of();
    }

    private List<String> findPeersIfAllDown(List<Advertisement> advertisements) {
        List<Session> used = snapshot.nodes().values().stream()
                .flatMap(node -> sessions(node.name()).stream()
                        .filter(session -> advertisements.stream()
                                .anyMatch(advertisement -> advertisement.isFor(session.peer())
                                        && LabelSelector.matchesAnyOrEmpty(
                                                advertisement.nodeSelectors(), node.labels()))))
                .toList();
        return used.stream().anyMatch(Session::isUp)
                ? List.of()
                : used.stream().map(Session::peer).distinct().sorted().toList();
    }

    /** Returns whether a BGPAdvertisement selects the Service's pool and no L2Advertisement selects the Service. */
    public boolean isOnlyProtocol(ServiceInfo service) {
        return !bgp.advertisementsOf(service.pool()).isEmpty()
                && snapshot.config().advertisementsOf(service.pool()).stream()
                        .noneMatch(advertisement -> advertisement.selectsService(service.labels()));
    }

    /** Returns the BGPAdvertisements that select the Service and its pool. */
    public List<Advertisement> advertisements(ServiceInfo service) {
        return bgp.advertisementsOf(service.pool()).stream()
                .filter(advertisement ->
                        LabelSelector.matchesAnyOrEmpty(advertisement.serviceSelectors(), service.labels()))
                .toList();
    }

    /** Explains a node that is not among the {@link #sentRoutes}. */
    public Obstacle findObstacle(ServiceInfo service, NodeInfo node) {
        List<Advertisement> selecting = advertisements(service).stream()
                .filter(advertisement -> LabelSelector.matchesAnyOrEmpty(advertisement.nodeSelectors(), node.labels()))
                .toList();
        Endpoints endpoints = snapshot.endpointsOf(service.key());
        if (selecting.isEmpty()) {
            return Obstacle.NOT_SELECTED;
        }
        if (!health.hasLiveSpeaker(node.name())) {
            return Obstacle.NO_SPEAKER;
        }
        if (bgp.routesOf(service).stream().anyMatch(route -> route.node().equals(node.name()))) {
            return Obstacle.SESSIONS_DOWN;
        }
        if (node.view().networkUnavailable()) {
            return Obstacle.NO_NETWORK;
        }
        if (node.view().isExcludedByLabel() && !ignoresExcludeLabel) {
            return Obstacle.EXCLUDED;
        }
        if (service.isLocal() && endpoints != null && !endpoints.servingNodes().contains(node.name())) {
            return Obstacle.NO_ENDPOINT;
        }
        boolean hasPeer = sessions(node.name()).stream()
                .anyMatch(session -> selecting.stream().anyMatch(advertisement -> advertisement.isFor(session.peer())));
        if (!hasPeer && snapshot.onDemand().knows(DataGap.Topic.BGP)) {
            return Obstacle.NO_PEER;
        }
        return service.sharesIp() && !election.sharedIp(service).servesAll(node.name())
                ? Obstacle.SHARED_IP
                : Obstacle.NOT_REPORTED;
    }
}
