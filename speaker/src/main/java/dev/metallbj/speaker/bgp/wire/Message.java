package dev.metallbj.speaker.bgp.wire;

import dev.metallbj.config.IpFamily;
import java.nio.ByteBuffer;
import java.util.Optional;

/** A BGP message including its header (RFC 4271 section 4.1). Immutable. */
public final class Message {
    /** The maximum length of a message in bytes, including the header. */
    public static final int MAX_LENGTH = 4096;

    public static final Message KEEPALIVE = new Message(MessageType.KEEPALIVE, ByteBuffer.allocate(0));

    static final int HEADER_LENGTH = 19;

    private final MessageType type;
    private final byte[] bytes;

    Message(MessageType type, ByteBuffer body) {
        this.type = type;
        this.bytes = new byte[HEADER_LENGTH + body.remaining()];
        ByteBuffer.wrap(bytes)
                .putLong(-1)
                .putLong(-1)
                .putShort((short) bytes.length)
                .put((byte) type.code)
                .put(body);
    }

    public MessageType type() {
        return type;
    }

    /** Returns the whole message in a new read-only buffer. */
    public ByteBuffer bytes() {
        return ByteBuffer.wrap(bytes).asReadOnlyBuffer();
    }

    /**
     * Returns the family that a ROUTE-REFRESH requests, or empty for an unknown family, which is ignored (RFC 2918
     * section 4).
     */
    public Optional<IpFamily> refreshedFamily() {
        return UnicastFamilies.family(body().getInt());
    }

    ByteBuffer body() {
        return bytes().position(HEADER_LENGTH);
    }
}
