package dev.metallbj.memberlist.wire;

import org.jspecify.annotations.Nullable;

/** Encodes, compresses and encrypts TCP messages. Not thread-safe. */
public final class StreamEncoder {
    private final @Nullable PacketCipher cipher;
    private final boolean compress;
    private final Compression compression = new Compression();

    /**
     * @param compress whether to compress messages if that makes them smaller (EnableCompression)
     */
    public StreamEncoder(Encryption encryption, boolean compress) {
        this.cipher = encryption.verifyOutgoing()
                ? encryption.key().map(PacketCipher::new).orElse(null)
                : null;
        this.compress = compress;
    }

    /**
     * Returns the bytes to write to the stream.
     *
     * @param message a Ping, Ack, PushPull or Failure
     * @param nonce 12 bytes that were never used before; ignored without encryption
     */
    public byte[] encode(Message message, byte[] nonce, KeyChoice key) {
        byte[] content = MessageEncoder.encode(message);
        if (compress) {
            content = compression.wrapIfSmaller(content);
        }
        if (cipher == null) {
            return content;
        }
        byte[] header = new ByteWriter()
                .u8(MessageType.ENCRYPT)
                .u32(PacketCipher.OVERHEAD + content.length)
                .toArray();
        return new ByteWriter()
                .bytes(header)
                .bytes(cipher.seal(key, nonce, header, content))
                .toArray();
    }
}
