package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Withhold;
import dev.metallbj.speaker.bgp.routes.SharedIpRoute.Verdict;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Restricts the route of a shared IP to the nodes that can serve its Services. Services without a sharing key cost
 * nothing. Pure and not thread-safe. Times are monotonic nanoseconds.
 */
public final class SharedIpTable {
    /** The decision of a node that leaves a shared IP to nodes that serve more, or other, Services. */
    public static final Withhold WITHHELD = new Withhold("sharedIPOnOtherNode");

    private final String node;
    private final Map<IpAddress, SharedIpRoute> byIp = new HashMap<>();
    private final Map<String, List<IpAddress>> ipsOf = new HashMap<>();
    private final Set<SharedIpRoute> changed = new HashSet<>();
    private final Set<SharedIpRoute> withTimer = new HashSet<>();
    private Optional<AdvertisingNodes> eligible = Optional.empty();

    /** @param node this node's name */
    public SharedIpTable(String node) {
        this.node = node;
    }

    /** Sets the configuration and the nodes. Call it before {@link #evaluate}. */
    public void configure(AdvertisingNodes current) {
        if (!eligible.equals(Optional.of(current))) {
            eligible = Optional.of(current);
            changed.addAll(byIp.values());
        }
    }

    /** Adds or updates a Service that has a sharing key. */
    public void put(ServiceView service, Instant created) {
        if (!service.ips().equals(ipsOf.get(service.key()))) {
            remove(service.key());
            ipsOf.put(service.key(), service.ips());
        }
        for (IpAddress ip : service.ips()) {
            SharedIpRoute route = byIp.computeIfAbsent(ip, _ -> new SharedIpRoute(node, ip));
            route.put(service, created);
            changed.add(route);
        }
    }

    /** Removes the Service with this namespace/name, if it is present. */
    public void remove(String service) {
        for (IpAddress ip : ipsOf.getOrDefault(service, List.of())) {
            byIp.computeIfPresent(ip, (_, route) -> {
                route.remove(service);
                changed.add(route);
                return route.services().isEmpty() ? null : route;
            });
        }
        ipsOf.remove(service);
    }

    /**
     * Processes the changes since the last call, and the timers.
     *
     * @param again receives the Services for which {@link #restrict} or {@link #hasAvailableNode} has a new result
     * @param warnings receives the Service and the message of each Warning that this speaker has to emit
     */
    public void evaluate(long now, Consumer<String> again, BiConsumer<String, String> warnings) {
        withTimer.stream().filter(route -> route.nextDue() <= now).forEach(changed::add);
        for (SharedIpRoute route : changed) {
            Verdict before = route.verdict();
            boolean hadAvailableNode = route.hasAvailableNode();
            route.evaluate(eligible.orElseThrow(), now, warnings);
            if (route.verdict() != before || route.hasAvailableNode() != hadAvailableNode) {
                route.services().forEach(again);
            }
            if (route.nextDue() == SharedIpRoute.NEVER) {
                withTimer.remove(route);
            } else {
                withTimer.add(route);
            }
        }
        changed.clear();
    }

    /** Returns when {@link #evaluate} must run again, even without a change. */
    public OptionalLong nextDue() {
        return withTimer.stream().mapToLong(SharedIpRoute::nextDue).min();
    }

    /** Applies the other Services of its IPs to the decision about one Service. */
    public RouteDecision restrict(RouteDecision decision) {
        if (!(decision instanceof Announce announce) || byIp.isEmpty()) {
            return decision;
        }
        List<Verdict> verdicts =
                routesOf(announce.ips()).map(SharedIpRoute::verdict).toList();
        if (verdicts.contains(Verdict.WITHHOLD)) {
            return WITHHELD;
        }
        return verdicts.contains(Verdict.DRAIN)
                ? new Announce(announce.pool(), announce.ips(), announce.advertisements(), announce.peers(), true)
                : announce;
    }

    /** Returns whether a node without {@code NetworkUnavailable} can serve the Service, and those that share its IPs. */
    public boolean hasAvailableNode(ServiceView service) {
        AdvertisingNodes nodes = eligible.orElseThrow();
        return nodes.hasAvailableNode(nodes.advertisementsOf(service), List.of(service))
                && routesOf(service.ips()).allMatch(SharedIpRoute::hasAvailableNode);
    }

    private Stream<SharedIpRoute> routesOf(List<IpAddress> ips) {
        return ips.stream().flatMap(ip -> Optional.ofNullable(byIp.get(ip)).stream());
    }

    /** Returns whether the Service, or another one with the same IP, needs a local endpoint. */
    public boolean needsLocalEndpoint(ServiceView service) {
        return service.trafficPolicy() == ServiceView.TrafficPolicy.LOCAL
                || service.sharesIp() && routesOf(service.ips()).anyMatch(SharedIpRoute::hasLocalService);
    }
}
