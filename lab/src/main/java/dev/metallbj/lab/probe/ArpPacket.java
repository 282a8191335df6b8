package dev.metallbj.lab.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * An ARP packet for IPv4 with its Ethernet header (RFC 826). This codec is deliberately independent of the speaker's,
 * so that tests do not check that code against itself.
 *
 * @param destination the Ethernet destination
 * @param source the Ethernet source, which differs from {@code senderMac} in proxy ARP
 * @param operation 1 for a request and 2 for a reply
 * @param senderIp 0.0.0.0 in a probe
 */
public record ArpPacket(
        MacAddress destination,
        MacAddress source,
        int operation,
        MacAddress senderMac,
        IpAddress senderIp,
        MacAddress targetMac,
        IpAddress targetIp) {
    /** The EtherType, hardware type, protocol type and both address lengths, which are the same in every packet. */
    private static final long FIXED_FIELDS = 0x0806_0001_0800_06_04L;

    private static final int LENGTH = 42;

    /** Decodes a frame. Returns empty if it is not ARP for IPv4 or is truncated. */
    public static Optional<ArpPacket> of(byte[] frame) {
        ByteBuffer bytes = ByteBuffer.wrap(frame);
        if (frame.length < LENGTH || bytes.getLong(12) != FIXED_FIELDS) {
            return Optional.empty();
        }
        return Optional.of(new ArpPacket(
                MacAddress.ofBytes(frame, 0),
                MacAddress.ofBytes(frame, 6),
                bytes.getChar(20),
                MacAddress.ofBytes(frame, 22),
                IpAddress.ofV4(bytes.getInt(28)),
                MacAddress.ofBytes(frame, 32),
                IpAddress.ofV4(bytes.getInt(38))));
    }

    /** Encodes the frame, padded to the minimum Ethernet length. */
    public byte[] encode() {
        byte[] frame = new byte[EthernetFrame.MIN_LENGTH];
        destination.writeTo(frame, 0);
        source.writeTo(frame, 6);
        senderMac.writeTo(frame, 22);
        targetMac.writeTo(frame, 32);
        ByteBuffer.wrap(frame)
                .putLong(12, FIXED_FIELDS)
                .putChar(20, (char) operation)
                .putInt(28, senderIp.v4Bits())
                .putInt(38, targetIp.v4Bits());
        return frame;
    }

    @Override
    public String toString() {
        String content = operation == 1
                ? "who has " + targetIp + ", tell " + senderIp
                : senderIp + " is at " + senderMac + ", to " + targetIp;
        return source + " > " + destination + " " + content;
    }
}
