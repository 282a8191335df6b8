package dev.metallbj.speaker.layer2.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import java.util.List;

/** What this node should do with the IPs of a Service. */
public sealed interface AnnouncementPlan {
    /**
     * Reply for the IPs.
     *
     * @param unanswerable the IPs that this node should announce, but for which no allowed interface is open
     * @param origin how the Service came to this node
     * @param awayFromHome whether this node should become the Service's home node
     */
    record Announce(Coverage coverage, List<IpAddress> unanswerable, String pool, Origin origin, boolean awayFromHome)
            implements AnnouncementPlan {}

    /** This node should announce the IPs, but no allowed interface is open for any of them. */
    record Unable(List<IpAddress> ips, Interfaces interfaces) implements AnnouncementPlan {}

    /**
     * Reply for none of the IPs.
     *
     * @param reason one word in camel case, for the log
     */
    record Withdraw(String reason) implements AnnouncementPlan {}
}
