package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.Config;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.Placement;
import dev.metallbj.election.ServiceView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the nodes that the configuration allows to advertise a Service. Unlike {@link RouteRules}, it covers all nodes,
 * so every speaker gets the same result.
 *
 * @param advertisements all BGPAdvertisements, whichever nodes they select
 * @param peers the node selectors of each BGPPeer, by name
 * @param nodes the Nodes that are up
 * @param speakers the nodes that have a speaker Pod
 */
public record AdvertisingNodes(
        Config pools,
        List<Advertisement> advertisements,
        Map<String, List<LabelSelector>> peers,
        Set<NodeView> nodes,
        Members speakers,
        boolean ignoreExcludeLabel) {
    /** Returns the advertisements that select the Service and its pool. */
    List<Advertisement> advertisementsOf(ServiceView service) {
        String pool = Placement.of(pools, service).map(Placement::pool).orElse("");
        return advertisements.stream()
                .filter(advertisement -> advertisement.pools().contains(pool)
                        && LabelSelector.matchesAnyOrEmpty(advertisement.serviceSelectors(), service.labels()))
                .toList();
    }

    /** Returns the sorted names of the nodes that have a peer for one of these advertisements. */
    List<String> of(Collection<Advertisement> selected) {
        return advertising(selected).map(NodeView::name).sorted().toList();
    }

    /** Returns whether a node without the {@code NetworkUnavailable} condition can advertise and serve all Services. */
    boolean hasAvailableNode(Collection<Advertisement> selected, List<ServiceView> services) {
        return advertising(selected)
                .anyMatch(node -> !node.networkUnavailable()
                        && speakers.isLive(node.name())
                        && services.stream().allMatch(service -> service.canServeFrom(node.name())));
    }

    private Stream<NodeView> advertising(Collection<Advertisement> selected) {
        return nodes.stream()
                .filter(node -> ignoreExcludeLabel || !node.isExcludedByLabel())
                .filter(node -> selected.stream().anyMatch(advertisement -> advertises(node, advertisement)));
    }

    private boolean advertises(NodeView node, Advertisement advertisement) {
        return LabelSelector.matchesAnyOrEmpty(advertisement.nodeSelectors(), node.labels())
                && peers.entrySet().stream()
                        .anyMatch(peer -> advertisement.isFor(peer.getKey())
                                && LabelSelector.matchesAnyOrEmpty(peer.getValue(), node.labels()));
    }
}
