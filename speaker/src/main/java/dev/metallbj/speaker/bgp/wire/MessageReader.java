package dev.metallbj.speaker.bgp.wire;

import java.nio.ByteBuffer;
import java.util.Optional;

/** Cuts the bytes of one connection into messages, and checks their headers (RFC 4271 section 6.1). Holds one message at most. */
public final class MessageReader {
    private static final int LENGTH_OFFSET = 16;
    private static final int TYPE_OFFSET = 18;

    private final ByteBuffer partial = ByteBuffer.allocate(Message.MAX_LENGTH);

    /**
     * Takes bytes until a message is whole; empty when all were taken and it is not.
     *
     * @throws BadMessageException after which this reader is of no use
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
        // An error in a NOTIFICATION is never answered (section 6.4).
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
