package dev.metallbj.speaker.membership.meta;

import dev.metallbj.memberlist.wire.Bytes;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import java.util.Arrays;
import java.util.Optional;

/**
 * Acknowledges another speaker's anti-spoofing check (behaviour 6.9). The gossip message is {@code 6d 6c 6a 01},
 * followed by the six bytes of the MAC address.
 *
 * @param station the MAC address of the interface that sent the check
 */
public record SpoofCheckAck(MacAddress station) implements DirectMessage {
    private static final byte[] HEADER = {'m', 'l', 'j', 1};

    @Override
    public Bytes encode() {
        byte[] bytes = new byte[HEADER.length + MacAddress.LENGTH];
        System.arraycopy(HEADER, 0, bytes, 0, HEADER.length);
        station.writeTo(bytes, HEADER.length);
        return Bytes.of(bytes, 0, bytes.length);
    }

    /** Decodes a message; empty if it is of another type. Extra bytes belong to a later version and are ignored. */
    public static Optional<SpoofCheckAck> decode(Bytes message) {
        if (message.length() < HEADER.length + MacAddress.LENGTH) {
            return Optional.empty();
        }
        byte[] bytes = message.toArray();
        return Arrays.equals(bytes, 0, HEADER.length, HEADER, 0, HEADER.length)
                ? Optional.of(new SpoofCheckAck(MacAddress.ofBytes(bytes, HEADER.length)))
                : Optional.empty();
    }
}
