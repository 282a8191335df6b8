package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Withhold;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether this node announces a Service. There is no election: every node that can serve an IP announces it.
 *
 * @param pools the configuration that contains the pools
 * @param node this node
 */
public record RouteRules(Config pools, BgpConfig config, NodeView node, boolean ignoreExcludeLabel) {
    /** The pool of a Service's IPs, and the names of this node's advertisements for them. */
    public record Placement(String pool, List<IpAddress> ips, List<String> advertisements) {}

    /** Returns the Service's placement; empty if no pool has its IPs. */
    Optional<Placement> place(ServiceView service) {
        return pools.poolOf(service.ips(), service.assignedFrom())
                .map(pool -> new Placement(
                        pool.name(),
                        service.ips(),
                        config.advertisements().stream()
                                .filter(advertisement -> advertisement.pools().contains(pool.name())
                                        && service.ips().stream().allMatch(ip -> fits(advertisement, pool, ip)))
                                .map(Advertisement::name)
                                .collect(Collectors.toUnmodifiableList())));
    }

    /** An aggregate that is larger than the IP's entry would attract traffic for addresses outside the pool. */
    private static boolean fits(Advertisement advertisement, Pool pool, IpAddress ip) {
        if (advertisement.prefixLength(ip.family()) == 8 * ip.family().byteLength()) {
            return true;
        }
        List<IpRange> entries =
                pool.ranges().stream().filter(range -> range.contains(ip)).toList();
        // An invalid pool can have several entries for an IP, or none.
        return entries.isEmpty() || !entries.stream().allMatch(advertisement::exceeds);
    }

    /**
     * Returns what to announce, or the first reason not to.
     *
     * @param hasAvailableNode tests whether a node without {@code NetworkUnavailable} can serve the Service. If none can, the
     *     condition is ignored, because a network plugin also sets it during a harmless restart.
     */
    public RouteDecision decide(
            ServiceView service, Optional<Placement> placement, Predicate<ServiceView> hasAvailableNode) {
        if (placement.isEmpty()) {
            return new Withhold("ipNotAllowed");
        }
        List<Advertisement> matching = new ArrayList<>(config.advertisements());
        matching.removeIf(advertisement -> !placement.get().advertisements().contains(advertisement.name()));
        if (matching.isEmpty()) {
            return new Withhold("notOwner");
        }
        matching.removeIf(
                advertisement -> !LabelSelector.matchesAnyOrEmpty(advertisement.serviceSelectors(), service.labels()));
        if (matching.isEmpty()) {
            return new Withhold("noMatchingAdvertisement");
        }
        if (node.networkUnavailable() && hasAvailableNode.test(service)) {
            return new Withhold("nodeNetworkUnavailable");
        }
        if (!ignoreExcludeLabel && node.isExcludedByLabel()) {
            return new Withhold("nodeLabeledExcludeBalancers");
        }
        if (!service.canServeFrom(node.name())) {
            return new Withhold("noLocalEndpoints");
        }
        if (!service.endpoints().anyServing()) {
            return new Withhold("noEndpoints");
        }
        boolean draining = service.trafficPolicy() == ServiceView.TrafficPolicy.LOCAL
                && !service.endpoints().readyNodes().contains(node.name());
        return new Announce(
                placement.get().pool(), service.ips(), List.copyOf(matching), peers(service.ips(), matching), draining);
    }

    /**
     * Returns the Service's IP that gets no route because its advertisements have peers on this node, but none of them
     * carries its family. Every peer carries a family, so at most one family is affected.
     */
    public Optional<IpAddress> uncarriedIp(Announce announce) {
        List<Peer> peers = config.peers().stream()
                .filter(peer -> announce.advertisements().stream().anyMatch(ad -> ad.isFor(peer.name())))
                .toList();
        return announce.ips().stream()
                .filter(ip -> !peers.isEmpty() && peers.stream().noneMatch(peer -> peer.carries(ip.family())))
                .findFirst();
    }

    private List<String> peers(List<IpAddress> ips, List<Advertisement> advertisements) {
        List<String> names = new ArrayList<>();
        for (Peer peer : config.peers()) {
            boolean carried = false;
            for (IpAddress ip : ips) {
                carried |= peer.carries(ip.family());
            }
            for (Advertisement advertisement : advertisements) {
                if (carried && advertisement.isFor(peer.name())) {
                    names.add(peer.name());
                    break;
                }
            }
        }
        return List.copyOf(names);
    }
}
