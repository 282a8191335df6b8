package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Map;

/**
 * The node on whose behalf this speaker replies for an IP. Immutable.
 *
 * @param node the node that owns the IP and whose speaker is down
 * @param macs its MAC addresses, by the interface of this node that is on the same segment
 */
public record StandIn(String node, Map<String, MacAddress> macs) {
    public StandIn {
        macs = Map.copyOf(macs);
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
    public long mac(String interfaceName, long otherwise) {
        MacAddress mac = macs.get(interfaceName);
        return mac == null ? otherwise : mac.bits();
    }
}
