package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;

/** The address that a {@link ProofFrame} asks for. No speaker replies for it. */
public final class LivenessProbe {
    /** The last address of a range that is reserved for documentation (RFC 5737), so no real host uses it. */
    public static final IpAddress TARGET = IpAddress.parse("203.0.113.255");

    private LivenessProbe() {}
}
