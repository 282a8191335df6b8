package dev.metallbj.speaker.bgp.socket;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.bgp.state.LocalEndpoint;
import dev.metallbj.speaker.netlink.LocalAddress;
import dev.metallbj.speaker.netlink.NodeNetwork;
import dev.metallbj.speaker.netlink.OwnAddresses;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Chooses among the addresses of a session's interface. A floating IP as the next hop would lead to another node once it
 * moves, and two nodes could have it as their router ID. Immutable.
 *
 * @param nodeAddresses the InternalIP addresses of this node's Node
 */
public record AddressSelector(NodeNetwork network, List<IpAddress> nodeAddresses) {
    /**
     * Returns the endpoint with the interface's stable addresses first. The others remain as fallback next hops,
     * because a /32 or /128 can be the interface's only address of its family.
     *
     * @param present the interface's current addresses, which can be newer than the snapshot
     */
    LocalEndpoint select(IpAddress source, String link, List<IpAddress> present, boolean onLink) {
        List<IpAddress> stable = new OwnAddresses(network.links(), nodeAddresses)
                .stable(link)
                .filter(present::contains)
                .toList();
        Stream<IpAddress> known = network.addresses().stream()
                .filter(address -> address.interfaceName().equals(link))
                .sorted(Comparator.comparing(LocalAddress::secondaryOrDeprecated)
                        .thenComparing(LocalAddress::isHostAddress)
                        .thenComparing(LocalAddress::ip))
                .map(LocalAddress::ip)
                .filter(present::contains);
        return new LocalEndpoint(
                source,
                Stream.concat(
                                Stream.concat(stable.stream(), known),
                                present.stream().sorted())
                        .distinct()
                        .toList(),
                Stream.concat(Stream.of(source), stable.stream())
                        .filter(IpAddress::isV4)
                        .findFirst(),
                onLink);
    }
}
