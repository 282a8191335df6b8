package dev.metallbj.controller.overview.bgp;

import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.election.Grounds;
import dev.metallbj.controller.overview.election.Silence;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenRoute;
import dev.metallbj.controller.overview.seen.SeenService;
import dev.metallbj.controller.overview.seen.SeenSession;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** From which nodes routers learn the addresses of one Service, and why not from the others. */
public final class Routing {
    /** Other nodes that are named; of a thousand nobody reads all. */
    private static final int MOST = 50;

    /** What keeps a node from announcing, in the order in which a speaker looks. */
    private enum Obstacle {
        NOT_SELECTED(
                "no BGPAdvertisement of the Service selects the node",
                "Correct nodeSelectors and serviceSelectors of the pool's BGPAdvertisements."),
        NO_SPEAKER("the node has no ready speaker", "Look at the speakers' Pods."),
        NO_NETWORK("the node's condition NetworkUnavailable is True", "Look at the node's network plugin."),
        EXCLUDED(
                "the node has the label " + NodeView.EXCLUDE_LABEL,
                "Remove the label, or set the chart's value speaker.ignoreExcludeLB=true."),
        NO_ENDPOINT(
                "externalTrafficPolicy is Local, and no endpoint serves on the node",
                "Run a Pod of the Service on a node that announces."),
        NO_PEER(
                "the node has no session with a peer of the BGPAdvertisement",
                "Create a BGPPeer that selects the node, or correct the BGPAdvertisement's spec.peers."),
        NOT_REPORTED(
                "the speaker reports no route",
                "Check that the sessions carry the address's family, and look at the speaker's ConfigurationState and log."),
        SESSIONS_DOWN(
                "the node's sessions are down", "Bring a session up: kubectl metallb doctor says why each is down.");

        private final String text;
        private final String remedy;

        Obstacle(String text, String remedy) {
            this.text = text;
            this.remedy = remedy;
        }
    }

    private final SeenService service;
    private final Observed seen;
    private final List<SeenRoute> meant;

    /** Of one moment. */
    public Routing(SeenService service, Observed seen) {
        this.service = service;
        this.seen = seen;
        List<SeenRoute> reported = seen.bgp().routes().get(service.key());
        this.meant = reported == null
                ? List.of()
                : reported.stream()
                        .filter(route -> Sessions.speaks(route.node(), seen))
                        .toList();
    }

    /** The routes that reach a router, each with only the peers that it reaches. A session counts as up unless it is reported down. */
    public List<SeenRoute> sent() {
        return meant.stream()
                .filter(this::isSent)
                .map(route -> new SeenRoute(
                        route.node(),
                        route.peers().stream()
                                .filter(peer -> !isDown(route.node(), peer))
                                .toList()))
                .toList();
    }

    /** The nodes of {@link #sent}. */
    public List<String> nodes() {
        return meant.isEmpty()
                ? List.of()
                : meant.stream().filter(this::isSent).map(SeenRoute::node).toList();
    }

    private boolean isSent(SeenRoute route) {
        for (String peer : route.peers()) {
            if (!isDown(route.node(), peer)) {
                return true;
            }
        }
        return false;
    }

    private boolean isDown(String node, String peer) {
        for (SeenSession session : Sessions.of(node, seen)) {
            if (session.peer().equals(peer)) {
                return !session.isUp();
            }
        }
        return false;
    }

    /** Present when nodes have routes for it and all their sessions are down. */
    public Optional<Silence> cutOff() {
        if (meant.isEmpty() || meant.stream().anyMatch(this::isSent)) {
            return Optional.empty();
        }
        Set<String> peers =
                meant.stream().flatMap(route -> route.peers().stream()).collect(Collectors.toSet());
        return Optional.of(new Silence(
                Level.ERROR,
                "It is unreachable by BGP: all its sessions with " + Words.sorted(peers) + " are down.",
                Obstacle.SESSIONS_DOWN.remedy));
    }

    /** Whether its pool is announced by BGP, and no L2Advertisement is for this Service. */
    public boolean isBgpOnly() {
        return !seen.bgp().advertisementsOf(service.pool()).isEmpty()
                && seen.config().advertisementsOf(service.pool()).stream()
                        .noneMatch(one -> one.selectsService(service.labels()));
    }

    /** Why no node announces it: the obstacle of the nodes that come closest. */
    public Silence silence() {
        if (endpoints().filter(known -> !known.anyServing()).isPresent()) {
            return Silence.withoutEndpoints(service);
        }
        TreeMap<Obstacle, List<String>> nodes = new TreeMap<>();
        seen.nodes()
                .values()
                .forEach(node -> nodes.computeIfAbsent(obstacle(node), _ -> new ArrayList<>())
                        .add(node.name()));
        Obstacle last = nodes.isEmpty() ? Obstacle.NOT_REPORTED : nodes.lastKey();
        String where =
                nodes.isEmpty() ? "" : " (" + Words.sorted(nodes.lastEntry().getValue()) + ")";
        return new Silence(Level.ERROR, "No node announces it by BGP: " + last.text + where + ".", last.remedy);
    }

    /** Why there and not elsewhere; nothing for a Service that no BGPAdvertisement is for, or that has nothing to serve. */
    public Grounds grounds() {
        List<String> names = advertisements().map(Advertisement::name).toList();
        if (names.isEmpty() || endpoints().filter(known -> !known.anyServing()).isPresent()) {
            return new Grounds(List.of(), List.of());
        }
        Set<String> sending = Set.copyOf(nodes());
        return new Grounds(
                List.of(
                        "Its pool " + service.pool() + " is announced by BGPAdvertisement " + Words.list(names) + ".",
                        "By BGP every selected node " + (service.isLocal() ? "with an endpoint " : "")
                                + "announces it, and the routers choose among them."),
                seen.nodes().values().stream()
                        .filter(node -> !sending.contains(node.name()))
                        .sorted(Comparator.comparing(SeenNode::name))
                        .limit(MOST)
                        .map(node -> new Grounds.NotThere(node.name(), "Not by BGP: " + obstacle(node).text + "."))
                        .toList());
    }

    /** Of a node whose route does not reach a router. */
    private Obstacle obstacle(SeenNode node) {
        if (meant.stream().anyMatch(route -> route.node().equals(node.name()))) {
            return Obstacle.SESSIONS_DOWN;
        }
        List<Advertisement> selecting = advertisements()
                .filter(one ->
                        LabelSelector.anyOrNone(one.nodeSelectors(), node.view().labels()))
                .toList();
        if (selecting.isEmpty()) {
            return Obstacle.NOT_SELECTED;
        }
        if (!Sessions.speaks(node.name(), seen)) {
            return Obstacle.NO_SPEAKER;
        }
        if (node.view().networkUnavailable()) {
            return Obstacle.NO_NETWORK;
        }
        if (node.view().labels().containsKey(NodeView.EXCLUDE_LABEL)) {
            return Obstacle.EXCLUDED;
        }
        if (service.isLocal()
                && endpoints()
                        .filter(known -> !known.servingNodes().contains(node.name()))
                        .isPresent()) {
            return Obstacle.NO_ENDPOINT;
        }
        boolean hasPeer = Sessions.of(node.name(), seen).stream()
                .anyMatch(session -> selecting.stream().anyMatch(one -> one.isFor(session.peer())));
        return hasPeer || !seen.bgp().isComplete() ? Obstacle.NOT_REPORTED : Obstacle.NO_PEER;
    }

    private Stream<Advertisement> advertisements() {
        return seen.bgp().advertisementsOf(service.pool()).stream()
                .filter(one -> LabelSelector.anyOrNone(one.serviceSelectors(), service.labels()));
    }

    private Optional<Endpoints> endpoints() {
        return Optional.ofNullable(seen.endpoints().get(service.key()));
    }
}
