package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;

/**
 * An ARP packet for IPv4 over Ethernet, with its Ethernet header (RFC 826).
 *
 * <p>The hardware type, protocol type and address lengths are not fields, because only 1, 0x0800, 6 and 4 are valid.
 * This record is for tests, logs and other code outside the per-frame path, which uses {@link ArpView} and
 * {@link ArpWriter}.
 *
 * @param destination the Ethernet destination
 * @param source the Ethernet source; normally equal to {@code senderMac}
 * @param operation 0 to 65535, usually {@link ArpView#REQUEST} or {@link ArpView#REPLY}
 * @param senderMac the sender hardware address
 * @param senderIp the sender protocol address; 0.0.0.0 in a probe
 * @param targetMac the target hardware address; ignored in a request
 * @param targetIp the target protocol address
 */
public record ArpPacket(
        MacAddress destination,
        MacAddress source,
        int operation,
        MacAddress senderMac,
        IpAddress senderIp,
        MacAddress targetMac,
        IpAddress targetIp) {
    /** The result of {@link ArpPacket#decode}. */
    public sealed interface Decoded {
        /** The frame could be read. */
        record Valid(ArpPacket packet) implements Decoded {}

        /** The frame could not be read; {@code reason} is never {@link FrameVerdict#VALID}. */
        record Invalid(FrameVerdict reason) implements Decoded {}
    }

    /** @throws IllegalArgumentException if the operation does not fit into 16 bits or an address is not IPv4 */
    public ArpPacket {
        if (operation >>> 16 != 0) {
            throw new IllegalArgumentException("an ARP operation is 0 to 65535, not " + operation);
        }
        if (!senderIp.isV4() || !targetIp.isV4()) {
            throw new IllegalArgumentException("ARP is for IPv4, not for " + senderIp + " and " + targetIp);
        }
    }

    /**
     * Decodes a frame. Never throws, for any input.
     *
     * @param frame starts with the Ethernet header
     * @param length how many bytes of {@code frame} were captured; padding after the packet is ignored
     */
    public static Decoded decode(byte[] frame, int length) {
        FrameVerdict format = ArpView.validate(frame, length);
        if (format != FrameVerdict.VALID) {
            return new Decoded.Invalid(format);
        }
        return new Decoded.Valid(new ArpPacket(
                new MacAddress(EthernetFrame.destination(frame)),
                new MacAddress(EthernetFrame.source(frame)),
                ArpView.operation(frame),
                new MacAddress(ArpView.senderMac(frame)),
                IpAddress.ofV4(ArpView.senderIp(frame)),
                new MacAddress(NetworkOrder.readU48(frame, ArpView.TARGET_MAC)),
                IpAddress.ofV4(ArpView.targetIp(frame))));
    }

    /** Returns a new frame of {@link EthernetFrame#MIN_LENGTH} bytes, padded with zeros. */
    public byte[] encode() {
        byte[] frame = new byte[EthernetFrame.MIN_LENGTH];
        ArpWriter.write(
                frame,
                destination.bits(),
                senderMac.bits(),
                operation,
                senderIp.v4Bits(),
                targetMac.bits(),
                targetIp.v4Bits());
        source.writeTo(frame, MacAddress.LENGTH);
        return frame;
    }
}
