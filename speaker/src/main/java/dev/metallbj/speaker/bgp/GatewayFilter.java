package dev.metallbj.speaker.bgp;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.speaker.bgp.routes.RouteDecision;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.text.EventReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Withholds the route to an address of this node's gateways, because other routers would prefer it to their route to the
 * gateway's subnet. Runs on the {@code bgp-routes} thread.
 */
final class GatewayFilter {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayFilter.class);

    private final String node;
    private final ServiceEvents events;
    private final Map<String, List<IpAddress>> withheld = new HashMap<>();
    private Set<IpAddress> gateways = Set.of();

    GatewayFilter(String node, ServiceEvents events) {
        this.node = node;
        this.events = events;
    }

    /** Sets the gateways' addresses, and returns whether they have changed. */
    boolean follow(Set<IpAddress> current) {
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
        String message = Gateways.refusal(ip, node);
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
