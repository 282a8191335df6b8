package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks ARP frames byte by byte against RFC 826 and RFC 5227. */
final class ArpPacketTest {
    private static final MacAddress ROUTER = MacAddress.parse("02:00:5e:00:53:01");
    private static final MacAddress NODE = MacAddress.parse("02:00:5e:00:53:02");
    private static final IpAddress ROUTER_IP = IpAddress.parse("192.0.2.1");
    private static final IpAddress SERVICE_IP = IpAddress.parse("192.0.2.10");
    private static final String PADDING = "00".repeat(18);

    // The fields are destination, source, EtherType; hardware type, protocol type, lengths, operation; sender; target.
    private static final String REQUEST = "ffffffffffff 02005e005301 0806 0001 0800 06 04 0001"
            + "02005e005301 c0000201 000000000000 c000020a" + PADDING;
    private static final String REPLY = "02005e005301 02005e005302 0806 0001 0800 06 04 0002"
            + "02005e005302 c000020a 02005e005301 c0000201" + PADDING;

    private final byte[] out = new byte[EthernetFrame.MIN_LENGTH];

    @Test
    void readsEveryField() {
        ArpPacket request = valid(bytes(REQUEST));
        assertEquals(
                new ArpPacket(
                        MacAddress.BROADCAST, ROUTER, ArpView.REQUEST, ROUTER, ROUTER_IP, MacAddress.ZERO, SERVICE_IP),
                request);
        assertArrayEquals(bytes(REQUEST), request.encode());
    }

    @Test
    void theReplySwapsSenderAndTarget() {
        Arrays.fill(out, (byte) 0x55);
        ArpWriter.reply(out, bytes(REQUEST), NODE.bits());
        assertArrayEquals(bytes(REPLY), out);
    }

    @Test
    void theReplyGoesToTheArpSenderNotToTheEthernetSource() {
        byte[] request = bytes(REQUEST);
        MacAddress.parse("02:00:5e:00:53:99").writeTo(request, 6);
        ArpWriter.reply(out, request, NODE.bits());
        assertArrayEquals(bytes(REPLY), out);
    }

    @Test
    void aGratuitousRequestHasABroadcastTarget() {
        ArpWriter.gratuitousRequest(out, NODE.bits(), SERVICE_IP.v4Bits());
        assertFrame("ffffffffffff 02005e005302 0806 0001 0800 06 04 0001 02005e005302 c000020a ffffffffffff c000020a");
    }

    @Test
    void aGratuitousReplyHasItsSenderAsTarget() {
        ArpWriter.gratuitousReply(out, NODE.bits(), SERVICE_IP.v4Bits());
        assertFrame("ffffffffffff 02005e005302 0806 0001 0800 06 04 0002 02005e005302 c000020a 02005e005302 c000020a");
    }

    @Test
    void aProbeHasTheUnspecifiedSenderAddress() {
        ArpWriter.probe(out, MacAddress.BROADCAST.bits(), NODE.bits(), SERVICE_IP.v4Bits());
        assertFrame("ffffffffffff 02005e005302 0806 0001 0800 06 04 0001 02005e005302 00000000 000000000000 c000020a");
        ArpWriter.probe(out, ROUTER.bits(), NODE.bits(), SERVICE_IP.v4Bits());
        assertFrame("02005e005301 02005e005302 0806 0001 0800 06 04 0001 02005e005302 00000000 000000000000 c000020a");
    }

    @Test
    void validationNamesTheInvalidField() {
        assertEquals(FrameVerdict.NOT_ARP, reason(REQUEST.replace("0806 0001", "0800 0001")));
        assertEquals(FrameVerdict.VLAN_TAGGED, reason(REQUEST.replace("0806 0001", "81000005 0806 0001")));
        assertEquals(FrameVerdict.VLAN_TAGGED, reason(REQUEST.replace("0806 0001", "88a80005 81000006 0806 0001")));
        assertEquals(FrameVerdict.WRONG_HARDWARE_TYPE, reason(REQUEST.replace("0806 0001", "0806 0006")));
        assertEquals(FrameVerdict.WRONG_PROTOCOL_TYPE, reason(REQUEST.replace("0001 0800 06", "0001 86dd 06")));
        assertEquals(FrameVerdict.WRONG_ADDRESS_LENGTH, reason(REQUEST.replace("06 04 0001", "08 04 0001")));
        assertEquals(FrameVerdict.WRONG_ADDRESS_LENGTH, reason(REQUEST.replace("06 04 0001", "06 10 0001")));
    }

    @Test
    void everyShorterFrameIsTruncated() {
        byte[] frame = bytes(REQUEST);
        int shortest = EthernetFrame.HEADER_LENGTH + 28;
        for (int length = 0; length < shortest; length++) {
            assertEquals(FrameVerdict.TRUNCATED, ArpView.validate(frame, length), "captured " + length);
            assertEquals(
                    FrameVerdict.TRUNCATED, ArpView.validate(Arrays.copyOf(frame, length), 60), "array of " + length);
        }
        assertEquals(FrameVerdict.VALID, ArpView.validate(frame, shortest));
        assertEquals(FrameVerdict.TRUNCATED, ArpView.validate(frame, -1));
    }

    @Test
    void paddingOfAnyKindIsIgnored() {
        byte[] frame = Arrays.copyOf(bytes(REQUEST), 1500);
        Arrays.fill(frame, 42, frame.length, (byte) 0xaa);
        assertEquals(valid(bytes(REQUEST)), valid(frame));
    }

    @Test
    void encodingAndDecodingRoundTrip() {
        Random random = new Random(826);
        for (int i = 0; i < 2000; i++) {
            MacAddress sender = mac(random);
            ArpPacket packet = new ArpPacket(
                    mac(random),
                    random.nextBoolean() ? sender : mac(random),
                    random.nextInt(0x1_0000),
                    sender,
                    IpAddress.ofV4(random.nextInt()),
                    mac(random),
                    IpAddress.ofV4(random.nextInt()));
            assertEquals(packet, valid(packet.encode()));
        }
    }

    @Test
    void rejectsOutOfRangeValues() {
        IpAddress v6 = IpAddress.parse("2001:db8::1");
        assertThrows(
                IllegalArgumentException.class,
                () -> new ArpPacket(NODE, NODE, 0x1_0000, NODE, ROUTER_IP, ROUTER, ROUTER_IP));
        assertThrows(IllegalArgumentException.class, () -> new ArpPacket(NODE, NODE, 1, NODE, v6, ROUTER, ROUTER_IP));
    }

    private static MacAddress mac(Random random) {
        return new MacAddress(random.nextLong() >>> 16);
    }

    private void assertFrame(String hex) {
        assertArrayEquals(bytes(hex + PADDING), out);
    }

    private static FrameVerdict reason(String hex) {
        byte[] frame = bytes(hex);
        return switch (ArpPacket.decode(frame, frame.length)) {
            case ArpPacket.Decoded.Invalid(FrameVerdict reason) -> reason;
            case ArpPacket.Decoded.Valid(ArpPacket packet) -> throw new AssertionError("readable: " + packet);
        };
    }

    private static ArpPacket valid(byte[] frame) {
        return switch (ArpPacket.decode(frame, frame.length)) {
            case ArpPacket.Decoded.Valid(ArpPacket packet) -> packet;
            case ArpPacket.Decoded.Invalid(FrameVerdict reason) -> throw new AssertionError("not readable: " + reason);
        };
    }

    private static byte[] bytes(String hex) {
        return HexFormat.of().parseHex(hex.replace(" ", ""));
    }
}
