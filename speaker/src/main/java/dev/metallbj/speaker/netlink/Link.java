package dev.metallbj.speaker.netlink;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Optional;
import java.util.Set;

/**
 * A snapshot of one network interface.
 *
 * @param index the kernel's interface index, from 1; it is reused only after the interface is removed
 * @param name for example {@code eth0}; it can change while the index stays the same
 * @param mac the hardware address
 * @param flags the kernel's {@code IFF_*} bits, as in {@code linux/if.h}
 * @param carrier false if the carrier is known to be down; the operational state UNKNOWN counts as up
 * @param enslaved whether it is a port of a bridge, bond, VRF or similar, in which case the master replies instead
 * @param ethernet whether it carries Ethernet frames
 * @param linkLocal the IPv6 link-local address (RFC 4291 section 2.5.6), or empty if it is missing or tentative
 * @param networks the networks of its other addresses, except /32 and /128
 */
public record Link(
        int index,
        String name,
        MacAddress mac,
        int flags,
        boolean carrier,
        boolean enslaved,
        boolean ethernet,
        Optional<IpAddress> linkLocal,
        Set<Cidr> networks) {
    private static final int IFF_UP = 0x1;
    private static final int IFF_BROADCAST = 0x2;
    private static final int IFF_LOOPBACK = 0x8;
    private static final int IFF_NOARP = 0x80;

    public Link {
        networks = Set.copyOf(networks);
    }

    /** Returns whether the interface is administratively up and has a carrier. */
    public boolean isUp() {
        return (flags & IFF_UP) != 0 && carrier;
    }

    /** Returns whether IPs could be announced on the interface if it were up. */
    public boolean isAnnounceable() {
        return ethernet && !enslaved && !has(IFF_NOARP) && !has(IFF_LOOPBACK);
    }

    /** Returns whether the speaker replies to ARP here (behaviour 6.3). The exclude list has already been applied. */
    public boolean carriesArp() {
        return isUp() && ethernet && !enslaved && has(IFF_BROADCAST) && !has(IFF_NOARP) && !has(IFF_LOOPBACK);
    }

    /** Returns whether the speaker replies to NDP here. Unlike ARP, this needs a link-local address, not broadcast. */
    public boolean carriesNdp() {
        return isUp() && ethernet && !enslaved && linkLocal.isPresent() && !has(IFF_NOARP) && !has(IFF_LOOPBACK);
    }

    /** Returns whether IPs of the family can be announced on the interface. */
    public boolean carries(IpFamily family) {
        return switch (family) {
            case IPV4 -> carriesArp();
            case IPV6 -> carriesNdp();
        };
    }

    /** Returns whether one of the {@link #networks} is an IPv4 subnet. */
    public boolean hasIpv4Subnet() {
        return networks.stream().anyMatch(network -> network.base().isV4());
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }
}
