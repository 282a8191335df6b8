package dev.metallbj.speaker.layer2;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.send.OpenLinks;
import dev.metallbj.speaker.layer2.telemetry.AnnouncedServices;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.membership.Gossip;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Links;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The announcer's external dependencies. Each is queried in every iteration that needs it.
 *
 * @param links this node's interfaces
 * @param carrier the carrier state of the gossip interface, if it is known
 * @param neighborTable the kernel's neighbor table
 * @param gateways this node's gateways
 * @param events receives Events about Services
 * @param announced is notified of the Services that this node announces
 * @param nanoTime monotonic nanoseconds, on the same clock as the argument of {@link Announcer#iterate}
 * @param wallMillis epoch milliseconds, on the same clock as captured frames
 */
public record AnnouncerDependencies(
        ClusterView cluster,
        Gossip gossip,
        Supplier<Links> links,
        Supplier<Optional<Carrier>> carrier,
        Supplier<Map<MacAddress, List<IpAddress>>> neighborTable,
        Supplier<Gateways> gateways,
        OpenLinks open,
        Inbox inbox,
        ServiceEvents events,
        AnnouncedServices announced,
        LongSupplier nanoTime,
        LongSupplier wallMillis) {}
