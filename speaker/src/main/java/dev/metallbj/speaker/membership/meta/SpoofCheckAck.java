package dev.metallbj.speaker.membership.meta;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Acknowledges another speaker's anti-spoofing check (behaviour 6.9). The format is in docs/development/gossip.md,
 * "Direct messages".
 *
 * @param station the MAC address of the interface that sent the check
 * @param receiver identifies the segment, which {@code station} does not, because all VLANs of a NIC share a MAC
 *     address
 */
public record SpoofCheckAck(MacAddress station, Receiver receiver) implements DirectMessage {
    private static final byte[] HEADER = {'m', 'l', 'j', 1};
    private static final int RECEIVER_OFFSET = HEADER.length + MacAddress.LENGTH;
    private static final int NAME_LENGTH_OFFSET = RECEIVER_OFFSET + MacAddress.LENGTH;
    private static final int NAME_OFFSET = NAME_LENGTH_OFFSET + 1;

    /** The interface that has received the check, as its speaker's metadata lists it. */
    public record Receiver(String name, MacAddress mac) {}

    @Override
    public Bytes encode() {
        byte[] name = receiver.name.getBytes(UTF_8);
        byte[] bytes = Arrays.copyOf(HEADER, NAME_OFFSET + name.length);
        station.writeTo(bytes, HEADER.length);
        receiver.mac.writeTo(bytes, RECEIVER_OFFSET);
        ByteBuffer.wrap(bytes)
                .position(NAME_LENGTH_OFFSET)
                .put((byte) name.length)
                .put(name);
        return Bytes.of(bytes, 0, bytes.length);
    }

    /**
     * Decodes a message; empty if it is truncated or of another type. Extra bytes belong to a later version and are
     * ignored.
     */
    public static Optional<SpoofCheckAck> decode(Bytes message) {
        byte[] bytes = message.toArray();
        if (bytes.length < NAME_OFFSET || !Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length)) {
            return Optional.empty();
        }
        int length = Byte.toUnsignedInt(bytes[NAME_LENGTH_OFFSET]);
        if (bytes.length < NAME_OFFSET + length) {
            return Optional.empty();
        }
        Receiver receiver =
                new Receiver(new String(bytes, NAME_OFFSET, length, UTF_8), MacAddress.ofBytes(bytes, RECEIVER_OFFSET));
        return Optional.of(new SpoofCheckAck(MacAddress.ofBytes(bytes, HEADER.length), receiver));
    }
}
