package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Advertisement;
import java.util.List;

/** Whether this node announces a Service by BGP. */
public sealed interface RouteDecision {
    /**
     * It does.
     *
     * @param advertisements at least one
     * @param peers that get a route to one of its addresses, in the order of their names; may be none
     * @param draining whether the Service is {@code Local} and all of its endpoints on this node are terminating
     */
    record Announce(
            String pool, List<IpAddress> ips, List<Advertisement> advertisements, List<String> peers, boolean draining)
            implements RouteDecision {}

    /**
     * It does not.
     *
     * @param reason MetalLB's word for it, for the log
     */
    record Withhold(String reason) implements RouteDecision {}
}
