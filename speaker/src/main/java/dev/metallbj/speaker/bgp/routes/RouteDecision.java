package dev.metallbj.speaker.bgp.routes;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.Advertisement;
import java.util.List;

/** The decision whether this node announces a Service with BGP. */
public sealed interface RouteDecision {
    /**
     * The node announces the Service.
     *
     * @param advertisements the matching advertisements, at least one
     * @param peers the sorted names of the peers that get a route to one of its IPs; may be empty
     * @param draining whether the Service is {@code Local} and all of its endpoints on this node are terminating
     */
    record Announce(
            String pool, List<IpAddress> ips, List<Advertisement> advertisements, List<String> peers, boolean draining)
            implements RouteDecision {}

    /**
     * The node does not announce the Service.
     *
     * @param reason the reason for the log, using MetalLB's names
     */
    record Withhold(String reason) implements RouteDecision {}
}
