package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;

/**
 * An immutable snapshot of the IPs that this speaker announces.
 *
 * <p>The capture threads query it for each frame, so an implementation must not allocate, block or change; see
 * {@link IpMap}. An address of either family is passed as the two halves of its {@code IpAddress}.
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

    /** Returns where the address is announced. */
    Presence presence(long high, long low, String interfaceName);

    /**
     * Returns the MAC address to reply with, as in {@link MacAddress#bits}.
     *
     * @param own the interface's own address, which is used except during a stand-in (behaviour 6.9)
     */
    default long mac(long high, long low, String interfaceName, long own) {
        return own;
    }

    /** Returns whether the announcer needs other hosts' claims for the address. */
    boolean watches(long high, long low);
}
