package dev.metallbj.speaker.layer2.plan;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.layer2.standin.StandIn;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The IPs of a Service that this node replies for, and where. Immutable.
 *
 * @param interfaces the interfaces that the advertisements allow
 *
 * @param releasing the IPs that are no longer claimed, because another node should take over
 * @param standIn the node on whose behalf this one replies
 */
public record Coverage(
        List<IpAddress> ips, Interfaces interfaces, Set<IpAddress> releasing, Optional<StandIn> standIn) {

    public static final Coverage NOTHING = new Coverage(List.of(), Interfaces.NONE, Set.of(), Optional.empty());

    public Coverage {
        ips = List.copyOf(ips);

        releasing = Set.copyOf(releasing);
    }
}
