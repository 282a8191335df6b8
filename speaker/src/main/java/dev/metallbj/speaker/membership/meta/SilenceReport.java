package dev.metallbj.speaker.membership.meta;

import dev.metallbj.memberlist.wire.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * Notifies a speaker that the sender took over its IPs during a pause from which it has returned (behaviour 7.8). The
 * gossip message is {@code 6d 6c 6a 03}, followed by the pause in milliseconds, in two bytes. Immutable.
 *
 * @param pause at most 65 seconds
 */
public record FalseFailover(Duration pause) implements DirectMessage {
    private static final int HEADER = 0x6d6c6a03;
    private static final int LENGTH = Integer.BYTES + Character.BYTES;

    @Override
    public Bytes encode() {
        return Bytes.of(
                ByteBuffer.allocate(LENGTH)
                        .putInt(HEADER)
                        .putChar((char) pause.toMillis())
                        .array(),
                0,
                LENGTH);
    }

    /** Decodes a message; empty if it is of another type. Extra bytes belong to a later version and are ignored. */
    public static Optional<FalseFailover> decode(Bytes message) {
        ByteBuffer bytes = ByteBuffer.wrap(message.toArray());
        return bytes.remaining() >= LENGTH && bytes.getInt() == HEADER
                ? Optional.of(new FalseFailover(Duration.ofMillis(bytes.getChar())))
                : Optional.empty();
    }
}
