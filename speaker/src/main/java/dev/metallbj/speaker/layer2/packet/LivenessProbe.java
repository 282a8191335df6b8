package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;

/**
 * The probe with which speakers check that they can reach each other on an interface (behaviour 7.6). It is an ARP
 * probe (RFC 5227) that is sent by unicast. Every speaker replies to it, whether or not it announces any IP.
 */
public final class LivenessProbe {
    /** The last address of a range that is reserved for documentation (RFC 5737), so no real host uses it. */
    public static final IpAddress TARGET = IpAddress.parse("203.0.113.255");

    private LivenessProbe() {}
}
