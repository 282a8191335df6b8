package dev.metallbj.speaker.layer2.packet;

/**
 * An immutable snapshot of the IPs that this speaker announces.
 *
 * <p>The capture threads query it for each frame, so an implementation must not allocate, block or change; see
 * {@link Ipv4Map} and {@link Ipv6Map}. An IPv4 address is passed as four bytes in network order, and an IPv6 address as
 * its upper and lower eight bytes.
 */
public interface AnnouncedAddresses {
    /** Where an address is announced, as seen from one interface. */
    enum Presence {
        /** On this interface. */
        HERE,
        /** By this speaker, but on other interfaces only. */
        ELSEWHERE,
        /** Not by this speaker. */
        NOWHERE
    }

    /** Returns where the IPv4 address is announced. */
    Presence presence(int ip, String interfaceName);

    /** Returns where the IPv6 address is announced. */
    Presence presence(long high, long low, String interfaceName);

    /**
     * Returns the MAC address to reply with for an IPv4 address, as in {@link MacAddress#bits}.
     *
     * @param own the interface's own address, which is used except during a stand-in (behaviour 6.9)
     */
    default long mac(int ip, String interfaceName, long own) {
        return own;
    }

    /** Returns the MAC address to reply with for an IPv6 address. */
    default long mac(long high, long low, String interfaceName, long own) {
        return own;
    }

    /** Returns whether the announcer needs other hosts' claims for the IPv4 address. */
    boolean watches(int ip);

    /** Returns whether the announcer needs other hosts' claims for the IPv6 address. */
    boolean watches(long high, long low);
}
