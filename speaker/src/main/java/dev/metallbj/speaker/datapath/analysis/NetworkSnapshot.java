package dev.metallbj.speaker.datapath.analysis;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.LocalAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The input of {@link DataPathAnalyzer}.
 *
 * @param links the interfaces on which this speaker may announce either family
 * @param addresses the addresses of all interfaces of this node
 * @param exclusiveIps the Node's own addresses that no other node would announce
 * @param settings the kernel parameters by interface name
 */
public record NetworkSnapshot(
        List<Link> links,
        List<LocalAddress> addresses,
        Set<IpAddress> exclusiveIps,
        Map<String, KernelSettings> settings,
        KernelRoutes routes,
        List<AdvertisedPool> pools) {
    public NetworkSnapshot {
        links = List.copyOf(links);
        addresses = List.copyOf(addresses);
        exclusiveIps = Set.copyOf(exclusiveIps);
        settings = Map.copyOf(settings);
        pools = List.copyOf(pools);
    }

    KernelSettings settings(String interfaceName) {
        return settings.getOrDefault(interfaceName, KernelSettings.HARMLESS);
    }
}
