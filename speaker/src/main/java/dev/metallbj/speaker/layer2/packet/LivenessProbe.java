package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;

/**
 * The address that speakers use in frames that are meant for each other: the {@link ProofFrame}, and the unicast ARP
 * probe (RFC 5227) with which speakers of rule set 4 check their peers. Every speaker replies to that probe,
 * because such a speaker would otherwise take its IPs.
 */
public final class LivenessProbe {
    /** The last address of a range that is reserved for documentation (RFC 5737), so no real host uses it. */
    public static final IpAddress TARGET = IpAddress.parse("203.0.113.255");

    private LivenessProbe() {}
}
