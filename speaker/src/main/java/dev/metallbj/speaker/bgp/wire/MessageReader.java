package dev.metallbj.speaker.bgp.wire;

import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Splits the bytes of one connection into messages and validates their headers (RFC 4271 section 6.1). It buffers at
 * most one message.
 */
public final class MessageReader {
    private static final int LENGTH_OFFSET = 16;
    private static final int TYPE_OFFSET = 18;

    private final ByteBuffer partial = ByteBuffer.allocate(Message.MAX_LENGTH);

    /**
     * Consumes bytes until a message is complete. Returns empty if the input ends first.
     *
     * @throws BadMessageException if the header is invalid; the reader is unusable afterwards
     */
    public Optional<Message> next(ByteBuffer input) throws BadMessageException {
        if (!fill(input, Message.HEADER_LENGTH)) {
            return Optional.empty();
        }
        int length = partial.getChar(LENGTH_OFFSET);
        MessageType type = checkHeader(length);
        if (!fill(input, length)) {
            return Optional.empty();
        }
        Message message = new Message(type, partial.flip().position(Message.HEADER_LENGTH));
        partial.clear();
        return Optional.of(message);
    }

    private MessageType checkHeader(int length) throws BadMessageException {
        if (partial.getLong(0) != -1 || partial.getLong(8) != -1) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.BAD_MARKER),
                    "the peer's response is not BGP: check peerAddress and peerPort");
        }
        int code = Byte.toUnsignedInt(partial.get(TYPE_OFFSET));
        Optional<MessageType> type = MessageType.of(code);
        // An error in a NOTIFICATION never gets a NOTIFICATION in response (section 6.4).
        boolean fits = type.map(one -> one == MessageType.NOTIFICATION || one.allows(length))
                .orElse(true);
        if (length < Message.HEADER_LENGTH || length > Message.MAX_LENGTH || !fits) {
            throw new BadMessageException(
                    Notification.of(ErrorCode.BAD_LENGTH, (byte) (length >> 8), (byte) length),
                    "the router sent a message of type " + code + " with invalid length " + length);
        }
        return type.orElseThrow(() -> new BadMessageException(
                Notification.of(ErrorCode.BAD_TYPE, (byte) code), "the router sent a message of unknown type " + code));
    }

    private boolean fill(ByteBuffer input, int length) {
        int count = Math.clamp((long) length - partial.position(), 0, input.remaining());
        input.get(partial.array(), partial.position(), count);
        return partial.position(partial.position() + count).position() >= length;
    }
}
