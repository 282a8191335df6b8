package dev.metallbj.speaker.membership.meta;

import dev.metallbj.memberlist.wire.Bytes;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Optional;

/**
 * Notifies a speaker that its node was silent for a while (behaviour 7.8). The gossip message is {@code 6d 6c 6a 03},
 * the length in milliseconds in two bytes, and one byte of flags. Immutable.
 *
 * @param length at most 65 seconds
 * @param tookOver whether the sender took over the node's IPs in the meantime
 */
public record SilenceReport(Duration length, boolean tookOver) implements DirectMessage {
    private static final int HEADER = 0x6d6c6a03;
    private static final int LENGTH = Integer.BYTES + Character.BYTES + 1;
    private static final int TOOK_OVER = 1;

    @Override
    public Bytes encode() {
        return Bytes.of(
                ByteBuffer.allocate(LENGTH)
                        .putInt(HEADER)
                        .putChar((char) length.toMillis())
                        .put((byte) (tookOver ? TOOK_OVER : 0))
                        .array(),
                0,
                LENGTH);
    }

    /** Decodes a message; empty if it is of another type. Extra bytes belong to a later version and are ignored. */
    public static Optional<SilenceReport> decode(Bytes message) {
        ByteBuffer bytes = ByteBuffer.wrap(message.toArray());
        return bytes.remaining() >= LENGTH && bytes.getInt() == HEADER
                ? Optional.of(new SilenceReport(Duration.ofMillis(bytes.getChar()), (bytes.get() & TOOK_OVER) != 0))
                : Optional.empty();
    }
}
