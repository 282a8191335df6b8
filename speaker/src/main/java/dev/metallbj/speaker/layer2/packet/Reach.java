package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * Describes what a speaker's side of a split cluster network can reach, for its {@link ProofFrame}s (behaviour 7.2). A
 * side consists of the speakers that can gossip with each other. Immutable.
 *
 * @param unserved the {@link #slot}s of the IPs for which the side lacks a candidate or an endpoint. IPs may share a
 *     slot, so a side can seem unable to serve an IP that it serves, but not the reverse
 */
public record Reach(Side side, Set<Integer> unserved) {
    private static final int SLOTS = 256;

    /** The length on the wire, in bytes. */
    static final int LENGTH = 1 + SLOTS / Byte.SIZE;

    /** The values of the first byte, from 0. */
    private static final List<Side> CODES = List.of(Side.CONNECTED, Side.CUT_OFF_TOGETHER, Side.CUT_OFF_ALONE);

    /** Whether the cluster network is split, as the speaker sees it. */
    public enum Side {
        /** Nothing shows a split. */
        CONNECTED,
        /** The network is split, and this side has several speakers, or Kubernetes reports the others as NotReady. */
        CUT_OFF_TOGETHER,
        /** The network is split, and the speaker reaches no other one through it. */
        CUT_OFF_ALONE
    }

    public Reach {
        unserved = Set.copyOf(unserved);
    }

    /**
     * Returns a number from 0 to 255: the last byte of the IP plus the CRC-32 of its other bytes. The IPs of one /24 never
     * share a slot, and pools that begin at the same last byte usually do not.
     */
    public static int slot(IpAddress ip) {
        byte[] bytes = ip.toBytes();
        CRC32 prefix = new CRC32();
        prefix.update(bytes, 0, bytes.length - 1);
        return (int) ((ip.low() + prefix.getValue()) & (SLOTS - 1));
    }

    /** Returns whether the side has a candidate and an endpoint for the Service with this first IP. */
    public boolean serves(IpAddress ip) {
        return !unserved.contains(slot(ip));
    }

    ByteBuffer write(ByteBuffer out) {
        BitSet bits = new BitSet(SLOTS);
        unserved.forEach(bits::set);
        return out.put((byte) CODES.indexOf(side)).put(Arrays.copyOf(bits.toByteArray(), LENGTH - 1));
    }

    /** Reads {@link #LENGTH} bytes. An unknown first byte is read as the highest known one. */
    static Reach read(byte[] frame, int offset) {
        return new Reach(
                CODES.get(Math.min(Byte.toUnsignedInt(frame[offset]), CODES.size() - 1)),
                BitSet.valueOf(ByteBuffer.wrap(frame, offset + 1, LENGTH - 1)).stream()
                        .boxed()
                        .collect(Collectors.toSet()));
    }
}
