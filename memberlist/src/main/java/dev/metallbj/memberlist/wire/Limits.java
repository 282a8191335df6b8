package dev.metallbj.memberlist.wire;

/**
 * A decoder's limits, which are checked before memory is allocated.
 *
 * @param maxContent the bytes of one message on the wire, and of its user state
 * @param maxDecompressed the total decompressed bytes of one packet or stream
 * @param maxNodes the nodes in one push/pull message
 * @param maxDepth the nesting depth of compound and compression envelopes
 */
public record Limits(int maxContent, int maxDecompressed, int maxNodes, int maxDepth) {
    private static final int MIB = 1 << 20;

    /** The limits for a UDP packet. hashicorp/memberlist compresses only what would fit uncompressed, under 64 KiB. */
    public static final Limits DATAGRAM = new Limits(65_535, 65_536, 0, 4);

    /** The stream limits of hashicorp/memberlist 0.6.0: 20 MiB on the wire, 40 MiB decompressed and 2^20 nodes. */
    public static final Limits STREAM = new Limits(20 * MIB, 40 * MIB, MIB, 1);
}
