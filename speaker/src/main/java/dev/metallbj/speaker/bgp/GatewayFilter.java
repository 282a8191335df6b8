package dev.metallbj.speaker.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.speaker.bgp.routes.RouteDecision;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.text.EventReason;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withholds the route to a default gateway of this node, because other routers would prefer it to their route to the
 * gateway's subnet. Runs on the {@code bgp-routes} thread.
 */
final class GatewayFilter {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayFilter.class);

    private final String node;
    private final Supplier<Gateways> source;
    private final ServiceEvents events;
    private final Map<String, List<IpAddress>> withheld = new HashMap<>();
    private Set<IpAddress> gateways = Set.of();

    GatewayFilter(String node, Supplier<Gateways> source, ServiceEvents events) {
        this.node = node;
        this.source = source;
        this.events = events;
    }

    /** Updates the gateways that are not nodes, and returns whether they have changed. */
    boolean follow(Collection<NodeView> nodes) {
        Set<IpAddress> current = new HashSet<>(source.get().defaults());
        nodes.forEach(each -> each.addresses().forEach(current::remove));
        boolean hasChanged = !current.equals(gateways);
        gateways = current;
        return hasChanged;
    }

    /** Returns the decision without the gateways' addresses, and reports each of them once. */
    RouteDecision restrict(String service, RouteDecision decision) {
        if (!(decision instanceof Announce announce) || announce.ips().stream().noneMatch(gateways::contains)) {
            withheld.remove(service);
            return decision;
        }
        List<IpAddress> refused =
                announce.ips().stream().filter(gateways::contains).toList();
        if (!refused.equals(withheld.put(service, refused))) {
            refused.forEach(ip -> report(service, ip));
        }
        List<IpAddress> rest =
                announce.ips().stream().filter(ip -> !gateways.contains(ip)).toList();
        return rest.isEmpty()
                ? new RouteDecision.Withhold("addressConflict")
                : new Announce(announce.pool(), rest, announce.advertisements(), announce.peers(), announce.draining());
    }

    private void report(String service, IpAddress ip) {
        String message = Gateways.routeRefusal(ip, node, true);
        LOG.atWarn()
                .addKeyValue("event", LogEvent.ADDRESS_CONFLICT)
                .addKeyValue("ip", ip.toString())
                .addKeyValue("announced", false)
                .addKeyValue("services", List.of(service))
                .addKeyValue("node", node)
                .log(message);
        events.warning(service, EventReason.ADDRESS_CONFLICT, message);
    }
}
