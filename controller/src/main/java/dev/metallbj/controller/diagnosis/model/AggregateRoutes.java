package dev.metallbj.controller.diagnosis.model;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Endpoints;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Finds the nodes that attract the traffic of a Service with {@code externalTrafficPolicy: Local} without having one of
 * its endpoints. A node advertises an aggregate for any Service in it, and a router uses the longest prefix that it
 * has. Not thread-safe.
 */
public final class AggregateRoutes {
    /**
     * The route that a BGPAdvertisement creates for an IP.
     *
     * @param prefix has the full length unless the advertisement aggregates
     */
    public record Source(Advertisement advertisement, Cidr prefix) {
        private boolean isAggregate() {
            return prefix.prefixLength() < 8 * prefix.base().family().byteLength();
        }
    }

    /** An aggregate that routers use for an IP, and those of its nodes that have no endpoint of the Service, sorted. */
    public record Misdirection(Source source, List<String> nodes) {}

    private final ClusterSnapshot snapshot;
    private final BgpModel bgp;
    private final ElectionModel election;

    /** The nodes that send each aggregate, by peer. */
    private final Map<String, Map<Source, Set<String>>> senders = new TreeMap<>();

    public AggregateRoutes(ClusterSnapshot snapshot, BgpModel bgp, ElectionModel election) {
        this.snapshot = snapshot;
        this.bgp = bgp;
        this.election = election;
        if (snapshot.bgp().advertisements().stream()
                .allMatch(one -> one.aggregationLength() == 32 && one.aggregationLengthV6() == 128)) {
            return;
        }
        // Thousands of Services have the same aggregate and equal routes.
        Map<Source, Set<List<Route>>> routes = new HashMap<>();
        for (ServiceInfo service : snapshot.services()) {
            service.ips().stream()
                    .flatMap(ip -> sources(service, ip).stream())
                    .filter(Source::isAggregate)
                    .forEach(source ->
                            routes.computeIfAbsent(source, _ -> new HashSet<>()).add(bgp.sentRoutes(service)));
        }
        routes.forEach((source, lists) -> lists.forEach(list -> forEachSession(
                source,
                list,
                (node, peer) -> senders.computeIfAbsent(peer, _ -> new HashMap<>())
                        .computeIfAbsent(source, _ -> new HashSet<>())
                        .add(node))));
    }

    /** Returns empty if the Service is not Local, has no route, or all traffic for this IP reaches its endpoints. */
    public Optional<Misdirection> find(ServiceInfo service, IpAddress ip) {
        if (senders.isEmpty() || !service.isLocal() || bgp.sentRoutes(service).isEmpty()) {
            return Optional.empty();
        }
        Endpoints endpoints = snapshot.endpointsOf(service.key());
        if (endpoints == null || !endpoints.anyServing()) {
            return Optional.empty();
        }
        List<Source> used = new ArrayList<>();
        Set<String> nodes = new TreeSet<>();
        for (String peer : peersWithoutHostRoute(service, ip)) {
            bestRoutes(peer, ip).forEach((source, sending) -> {
                if (!endpoints.servingNodes().containsAll(sending)) {
                    used.add(source);
                    nodes.addAll(sending);
                }
            });
        }
        nodes.removeAll(endpoints.servingNodes());
        return used.stream()
                .min(Comparator.comparing(source -> source.advertisement.name()))
                .map(source -> new Misdirection(source, List.copyOf(nodes)));
    }

    /**
     * A peer to which the Service's nodes send nothing, such as the router of another rack, is assumed to learn a host
     * route from the other peers.
     */
    private Set<String> peersWithoutHostRoute(ServiceInfo service, IpAddress ip) {
        Set<String> withHostRoute = new HashSet<>();
        Set<String> withAggregate = new TreeSet<>();
        for (ServiceInfo sharer : election.sharing(service)) {
            for (Source source : sources(sharer, ip)) {
                Set<String> peers = source.isAggregate() ? withAggregate : withHostRoute;
                forEachSession(source, bgp.sentRoutes(sharer), (_, peer) -> peers.add(peer));
            }
        }
        withAggregate.removeAll(withHostRoute);
        return withHostRoute.isEmpty() ? senders.keySet() : withAggregate;
    }

    /** Returns the peer's longest aggregates that contain the IP, with their nodes. */
    private Map<Source, Set<String>> bestRoutes(String peer, IpAddress ip) {
        Map<Source, Set<String>> matching = new HashMap<>(senders.getOrDefault(peer, Map.of()));
        matching.keySet().removeIf(source -> !source.prefix.range().contains(ip));
        int longest = matching.keySet().stream()
                .mapToInt(source -> source.prefix.prefixLength())
                .max()
                .orElse(0);
        matching.keySet().removeIf(source -> source.prefix.prefixLength() < longest);
        return matching;
    }

    /** Omits an aggregate that is larger than the IP's pool entry, as the speakers do. */
    private List<Source> sources(ServiceInfo service, IpAddress ip) {
        return bgp.advertisements(service).stream()
                .filter(one -> snapshot.config().pool(service.pool()).stream()
                        .flatMap(pool -> pool.ranges().stream())
                        .noneMatch(range -> range.contains(ip) && one.exceeds(range)))
                .map(one -> new Source(one, Cidr.containing(ip, one.prefixLength(ip.family()))))
                .toList();
    }

    /** Visits each node and peer of the routes to which the source's advertisement applies. */
    private void forEachSession(Source source, List<Route> routes, BiConsumer<String, String> visitor) {
        for (Route route : routes) {
            NodeInfo node = snapshot.nodes().get(route.node());
            if (node != null && LabelSelector.matchesAnyOrEmpty(source.advertisement.nodeSelectors(), node.labels())) {
                route.peers().stream()
                        .filter(peer -> source.advertisement.isFor(peer)
                                && snapshot.bgp()
                                        .carries(peer, source.prefix.base().family()))
                        .forEach(peer -> visitor.accept(route.node(), peer));
            }
        }
    }
}
