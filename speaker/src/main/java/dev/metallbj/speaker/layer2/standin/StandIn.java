package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Map;

/**
 * The node on whose behalf this speaker replies for an IP. Immutable.
 *
 * @param node the node that owns the IP and whose speaker is down
 * @param macs its MAC addresses, by the interface of this node that is on the same segment
 * @param ipv4Macs the same for the IPv4 address, which must not be directed to a spare port
 */
public record StandIn(String node, Map<String, MacAddress> macs, Map<String, MacAddress> ipv4Macs) {
    public StandIn {
        macs = Map.copyOf(macs);
        ipv4Macs = Map.copyOf(ipv4Macs);
    }

    /** Returns whether to reply on the interface. This node's own MAC address would contradict the other replies. */
    public boolean repliesOn(String interfaceName) {
        return macs.containsKey(interfaceName);
    }

    /**
     * Returns the MAC address to reply with on an interface, as in {@link MacAddress#bits}. Does not allocate.
     *
     * @param otherwise the result unless {@link #repliesOn} is true
     */
    public long mac(IpAddress ip, String interfaceName, long otherwise) {
        MacAddress mac = (ip.isV4() ? ipv4Macs : macs).get(interfaceName);
        return mac == null ? otherwise : mac.bits();
    }
}
