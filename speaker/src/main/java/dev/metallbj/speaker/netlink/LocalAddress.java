package dev.metallbj.speaker.netlink;

import dev.metallbj.config.IpAddress;

/**
 * A unicast address on any interface of the node, including excluded ones. IPv6 link-local addresses are omitted.
 *
 * @param interfaceName for example {@code lo}
 * @param flags the interface's {@code IFF_*} bits
 * @param prefixLength the prefix length of the connected network: 0 to 32 for IPv4, 0 to 128 for IPv6
 * @param secondaryOrDeprecated whether it is a secondary IPv4 address, a temporary IPv6 address, or deprecated
 */
public record LocalAddress(
        String interfaceName, int flags, IpAddress ip, int prefixLength, boolean secondaryOrDeprecated) {
    private static final int IFF_LOOPBACK = 0x8;
    private static final int IFF_NOARP = 0x80;

    /** Returns whether the address has no subnet, as a /32 or /128. */
    public boolean isHostAddress() {
        return prefixLength == Byte.SIZE * ip.family().byteLength();
    }

    public boolean isOnLoopback() {
        return (flags & IFF_LOOPBACK) != 0;
    }

    /** Returns whether ARP is disabled on the interface, as on kube-proxy's {@code kube-ipvs0}. */
    public boolean isOnNoArp() {
        return (flags & IFF_NOARP) != 0;
    }
}
