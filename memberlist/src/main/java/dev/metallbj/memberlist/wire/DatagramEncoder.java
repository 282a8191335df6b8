package dev.metallbj.memberlist.wire;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds UDP packets from encoded messages. Not thread-safe. */
public final class DatagramEncoder {
    private static final byte[] NO_ADDITIONAL_DATA = {};

    /** Packets up to this size are not compressed. Most are pings, which never shrink. */
    private static final int COMPRESSION_THRESHOLD = 200;

    private final @Nullable PacketCipher cipher;
    private final boolean compress;
    private final Compression compression = new Compression();

    /**
     * @param compress whether to compress larger packets if that makes them smaller (EnableCompression)
     */
    public DatagramEncoder(Encryption encryption, boolean compress) {
        this.cipher = encryption.verifyOutgoing()
                ? encryption.key().map(PacketCipher::new).orElse(null)
                : null;
        this.compress = compress;
    }

    /** Returns the maximum size of a packet's envelopes in bytes, excluding {@link #partOverhead()}. */
    public int overhead() {
        return Compound.OVERHEAD + Crc.OVERHEAD + (cipher == null ? 0 : PacketCipher.OVERHEAD);
    }

    /** Returns the extra bytes per message. */
    public static int partOverhead() {
        return Compound.PART_OVERHEAD;
    }

    /**
     * Builds one packet.
     *
     * @param parts 1 to 255 encoded messages
     * @param crc whether to add a checksum, which requires a receiver that supports protocol version 5
     * @param nonce 12 bytes that were never used before; ignored without encryption
     * @throws IllegalArgumentException if there are no parts or too many
     */
    public byte[] encode(List<byte[]> parts, boolean crc, byte[] nonce, KeyChoice key) {
        if (parts.isEmpty()) {
            throw new IllegalArgumentException("a packet needs a message");
        }
        byte[] packet = parts.size() == 1 ? parts.getFirst() : Compound.wrap(parts);
        if (compress && packet.length > COMPRESSION_THRESHOLD) {
            packet = compression.wrapIfSmaller(packet);
        }
        if (crc) {
            packet = Crc.wrap(packet);
        }
        return cipher == null ? packet : cipher.seal(key, nonce, NO_ADDITIONAL_DATA, packet);
    }
}
