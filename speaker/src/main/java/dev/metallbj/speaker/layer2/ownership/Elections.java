package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision;
import dev.metallbj.election.Election;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.Placement;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the election for one Service at a time, and caches its inputs. Owned by the announcer's loop thread. */
final class Elections {
    private static final int MAX_CACHED_SNAPSHOTS = 8;

    private final ClusterView cluster;

    /** Snapshots in which one more node counts as live. Thousands of Services need the same ones in a row. */
    private final Map<String, NodeSnapshot> withExtraMember = new HashMap<>();

    // Nearly all Services have the same placement as the previous one, and can share the object.
    private Optional<Placement> lastPlacement = Optional.empty();
    private NodeSnapshot snapshot = new NodeSnapshot(List.of(), Members.EVERY_NODE, false, RuleSet.CLASSIC);

    // Every Service keeps a reference, so the object is replaced only when the nodes change.
    private Set<String> nodes = Set.of();

    Elections(ClusterView cluster) {
        this.cluster = cluster;
    }

    /** Uses the snapshot from the next election on. */
    void follow(NodeSnapshot current) {
        snapshot = current;
        withExtraMember.clear();
        if (!nodes.equals(current.nodeNames())) {
            nodes = current.nodeNames();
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
        service.placement = placement(service, view.ips());
        if (!service.placedIps.equals(view.ips())) {
            service.placedIps = view.ips();
        }
    }

    /**
     * Ranks the nodes.
     *
     * @param alsoLive a node that counts as live although gossip does not consider it so, or the empty string
     */
    Decision decide(ServiceState service, ServiceView view, String alsoLive) {
        return service.placement.isPresent()
                ? Election.decide(view, service.placement.get(), with(alsoLive), service.order)
                : new Decision.Unannounced(Decision.Reason.IP_NOT_ALLOWED, List.of());
    }

    /** Returns the interfaces on which the node may announce the Service. */
    Interfaces interfaces(ServiceState service, ServiceView view, String node) {
        return service.placement
                .map(placement -> Election.interfaces(node, view, placement, snapshot))
                .orElse(Interfaces.NONE);
    }

    private NodeSnapshot with(String alsoLive) {
        if (alsoLive.isEmpty() || isLive(alsoLive)) {
            return snapshot;
        }
        if (withExtraMember.size() >= MAX_CACHED_SNAPSHOTS && !withExtraMember.containsKey(alsoLive)) {
            withExtraMember.clear();
        }
        return withExtraMember.computeIfAbsent(
                alsoLive, node -> snapshot.withMembers(snapshot.members().with(node)));
    }

    // An IP whose pool is deleted keeps its last advertisements until the status drops it (behaviour 6.8).
    private Optional<Placement> placement(ServiceState service, List<IpAddress> ips) {
        Optional<Placement> current = Placement.of(cluster.config(), ips);
        if (current.isEmpty()) {
            return service.placedIps.equals(ips) ? service.placement : current;
        }
        if (!current.equals(lastPlacement)) {
            lastPlacement = current;
        }
        return lastPlacement;
    }
}
