package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Election;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.Placement;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Runs the election for one Service at a time, and caches its inputs. Owned by the announcer's loop thread. */
final class Elections {
    private static final int MAX_CACHED_SNAPSHOTS = 8;

    private final ClusterView cluster;

    /** Snapshots in which more nodes count as live. Thousands of Services need the same ones in a row. */
    private final Map<Set<String>, NodeSnapshot> withExtraMembers = new HashMap<>();

    private final Map<Set<String>, NodeSnapshot> withOnlyMembers = new HashMap<>();
    private final Map<Set<String>, NodeSnapshot> withoutSoftDemotions = new HashMap<>();
    private final Map<Set<String>, NodeSnapshot> withoutSoftDemotionsAmong = new HashMap<>();

    // Nearly all Services have the same placement as the previous one, and can share the object.
    private Optional<Placement> lastPlacement = Optional.empty();
    private ElectionViews views = ElectionViews.NONE;
    private NodeSnapshot snapshot = views.current();
    private NodeSnapshot byApi = snapshot;

    // Every Service keeps a reference, so the object is replaced only when the nodes change.
    private Set<String> nodes = Set.of();

    Elections(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** Uses these views from the next election on. */
    void follow(ElectionViews latest) {
        views = latest;
        snapshot = latest.current();
        byApi = snapshot.withMembers(Members.EVERY_NODE)
                .withInterfacesUp(Map.of())
                .withReach(Map.of());
        withExtraMembers.clear();
        withOnlyMembers.clear();
        withoutSoftDemotions.clear();
        withoutSoftDemotionsAmong.clear();
        if (!nodes.equals(snapshot.nodeNames())) {
            nodes = snapshot.nodeNames();
        }
    }

    NodeSnapshot snapshot() {
        return snapshot;
    }

    RuleSet rules() {
        return snapshot.rules();
    }

    boolean isLive(String node) {
        return snapshot.members().isLive(node);
    }

    /** Returns whether the IP is another node's own address, which only that node may announce. */
    boolean isOfAnotherNode(IpAddress ip, String node) {
        return snapshot.ownerOf(ip).filter(owner -> !owner.equals(node)).isPresent();
    }

    ServiceState newState(String service, ServiceView view) {
        return new ServiceState(service, NodeOrder.of(view.rankingIp(), nodes));
    }

    /** Updates the Service's node order and placement. Call it before {@link #decide}. */
    void prepare(ServiceState service, ServiceView view) {
        IpAddress ip = view.rankingIp();
        service.order = service.order.ip().equals(ip) ? service.order.withNodes(nodes) : NodeOrder.of(ip, nodes);
        service.placement = placement(service, view);
        if (!service.placedIps.equals(view.ips())) {
            service.placedIps = view.ips();
        }
    }

    /**
     * Ranks the nodes.
     *
     * @param alsoLive the nodes that count as live whatever gossip reports
     */
    Decision decide(ServiceState service, ServiceView view, Set<String> alsoLive) {
        return decideWith(with(alsoLive, snapshot, withExtraMembers), service, view);
    }

    /** Returns whether {@link #decideWithoutSoftDemotions} can differ from {@link #decide}. */
    boolean hasSoftDemotions() {
        return views.withoutSoftDemotions().isPresent();
    }

    /** Like {@link #decide}, but only what justifies a move lowers a node's rank. */
    Decision decideWithoutSoftDemotions(ServiceState service, ServiceView view, Set<String> alsoLive) {
        return decideWith(
                with(alsoLive, views.withoutSoftDemotions().orElse(snapshot), withoutSoftDemotions), service, view);
    }

    /** Like {@link #decideWithoutSoftDemotions}, for only the given nodes. */
    Decision decideWithoutSoftDemotionsAmong(ServiceState service, ServiceView view, Set<String> live) {
        NodeSnapshot base = views.withoutSoftDemotions().orElse(snapshot);
        return decideWith(
                cached(withoutSoftDemotionsAmong, live, () -> base.withMembers(Members.of(live))), service, view);
    }

    /** Ranks only the given nodes. */
    Decision decideAmong(ServiceState service, ServiceView view, Set<String> live) {
        return decideWith(cached(withOnlyMembers, live, () -> snapshot.withMembers(Members.of(live))), service, view);
    }

    /** Ranks the nodes as if no interface had failed. */
    Decision decideWithoutFailures(ServiceState service, ServiceView view) {
        return decideWith(views.withoutFailures(), service, view);
    }

    /** Ranks the nodes by their API objects alone, as if every speaker and interface were up. */
    Decision decideByApi(ServiceState service, ServiceView view) {
        return decideWith(byApi, service, view);
    }

    private static Decision decideWith(NodeSnapshot nodes, ServiceState service, ServiceView view) {
        return service.placement.isPresent()
                ? Election.decide(view, service.placement.get(), nodes, service.order)
                : new Decision.Unannounced(Decision.Reason.IP_NOT_ALLOWED, List.of());
    }

    /** Returns the addresses that the Node reports. */
    List<IpAddress> addresses(String node) {
        return snapshot.node(node).map(NodeView::addresses).orElse(List.of());
    }

    /** Returns the interfaces on which the node may announce the Service. */
    Interfaces interfaces(ServiceState service, ServiceView view, String node) {
        return service.placement
                .map(placement -> Election.interfaces(node, view, placement, snapshot))
                .orElse(Interfaces.NONE);
    }

    private NodeSnapshot with(Set<String> alsoLive, NodeSnapshot base, Map<Set<String>, NodeSnapshot> cache) {
        if (alsoLive.stream().allMatch(this::isLive)) {
            return base;
        }
        return cached(cache, alsoLive, () -> {
            Members members = base.members();
            for (String node : alsoLive) {
                members = members.with(node);
            }
            return base.withMembers(members);
        });
    }

    private static NodeSnapshot cached(
            Map<Set<String>, NodeSnapshot> cache, Set<String> key, Supplier<NodeSnapshot> factory) {
        if (cache.size() >= MAX_CACHED_SNAPSHOTS && !cache.containsKey(key)) {
            cache.clear();
        }
        return cache.computeIfAbsent(key, _ -> factory.get());
    }

    // An IP whose pool is deleted keeps its last advertisements until the status drops it (behaviour 6.8).
    private Optional<Placement> placement(ServiceState service, ServiceView view) {
        Optional<Placement> current = Placement.of(cluster.config(), view);
        if (current.isEmpty()) {
            return service.placedIps.equals(view.ips()) ? service.placement : current;
        }
        if (!current.equals(lastPlacement)) {
            lastPlacement = current;
        }
        return lastPlacement;
    }
}
