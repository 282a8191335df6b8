package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Checks NDP frames byte by byte against RFC 4861. */
final class NdpPacketTest {
    private static final MacAddress HOST = MacAddress.parse("02:00:5e:00:53:01");
    private static final MacAddress NODE = MacAddress.parse("02:00:5e:00:53:02");
    private static final IpAddress HOST_LOCAL = IpAddress.parse("fe80::1");
    private static final IpAddress NODE_LOCAL = IpAddress.parse("fe80::2");
    private static final IpAddress TARGET = IpAddress.parse("2001:db8::ab:cd01");

    private static final String FROM_HOST = "fe800000000000000000000000000001";
    private static final String FROM_NODE = "fe800000000000000000000000000002";
    private static final String TARGET_HEX = "20010db80000000000000000 00abcd01";
    private static final String GROUP = "ff02000000000000000000 01ffabcd01";
    private static final String REQUEST = "3333ffabcd01 02005e005301 86dd 60000000 0020 3a ff" + FROM_HOST + GROUP
            + "8700 CSUM 00000000" + TARGET_HEX + "0101 02005e005301";

    private final byte[] out = new byte[NdpWriter.LENGTH];

    @Test
    void readsEveryField() {
        NdpPacket request = valid(withChecksum(REQUEST));
        assertEquals(
                new NdpPacket(
                        MacAddress.parse("33:33:ff:ab:cd:01"),
                        HOST,
                        HOST_LOCAL,
                        IpAddress.parse("ff02::1:ffab:cd01"),
                        new NdpPacket.Message.Solicitation(),
                        TARGET,
                        Optional.of(HOST),
                        Optional.empty()),
                request);
        assertArrayEquals(withChecksum(REQUEST), request.encode());
    }

    @Test
    void theChecksumFollowsRfc4443() {
        // 0xfe80+1 + ff02+1+ffab+cd01 + 0x20+0x3a + 8700+2001+0db8+ab+cd01+0101+0200+5e00+5301, folded and inverted.
        long sum = 0xfe80L + 1 + 0xff02 + 1 + 0xffab + 0xcd01 + 0x20 + 0x3a + 0x8700 + 0x2001 + 0x0db8 + 0xab + 0xcd01
                + 0x0101 + 0x0200 + 0x5e00 + 0x5301;
        long folded = (sum & 0xffff) + (sum >>> 16);
        int expected = (int) ~((folded & 0xffff) + (folded >>> 16)) & 0xffff;
        assertEquals(expected, NetworkOrder.readU16(withChecksum(REQUEST), NdpView.CHECKSUM));
    }

    @Test
    void theReplyGoesToTheSenderWithoutOverride() {
        Arrays.fill(out, (byte) 0x55);
        NdpWriter.reply(out, withChecksum(REQUEST), HOST.bits(), NODE_LOCAL.high(), NODE_LOCAL.low(), NODE.bits());
        assertFrame("02005e005301 02005e005302 86dd 60000000 0020 3a ff" + FROM_NODE + FROM_HOST + "8800 CSUM 40000000"
                + TARGET_HEX + "0201 02005e005302");
    }

    @Test
    void theReplyToDuplicateAddressDetectionGoesToAllNodesWithOverride() {
        byte[] detection = new byte[NdpWriter.SHORT_LENGTH];
        NdpWriter.duplicateAddressDetection(detection, HOST.bits(), TARGET.high(), TARGET.low());
        NdpWriter.reply(out, detection, HOST.bits(), NODE_LOCAL.high(), NODE_LOCAL.low(), NODE.bits());
        String expected = "333300000001 02005e005302 86dd 60000000 0020 3a ff" + FROM_NODE
                + "ff020000000000000000000000000001" + "8800 CSUM 20000000" + TARGET_HEX + "0201 02005e005302";
        assertFrame(expected);
        Arrays.fill(out, (byte) 0);
        NdpWriter.unsolicitedAdvertisement(
                out, NODE.bits(), NODE_LOCAL.high(), NODE_LOCAL.low(), TARGET.high(), TARGET.low());
        assertFrame(expected);
    }

    @Test
    void aUnicastSolicitationIsSentToItsTarget() {
        NdpWriter.unicastSolicitation(
                out, HOST.bits(), NODE.bits(), NODE_LOCAL.high(), NODE_LOCAL.low(), TARGET.high(), TARGET.low());
        assertFrame("02005e005301 02005e005302 86dd 60000000 0020 3a ff" + FROM_NODE + TARGET_HEX + "8700 CSUM 00000000"
                + TARGET_HEX + "0101 02005e005302");
    }

    @Test
    void duplicateAddressDetectionHasTheUnspecifiedSource() {
        byte[] detection = new byte[NdpWriter.SHORT_LENGTH];
        NdpWriter.duplicateAddressDetection(detection, NODE.bits(), TARGET.high(), TARGET.low());
        assertArrayEquals(
                withChecksum("3333ffabcd01 02005e005302 86dd 60000000 0018 3a ff" + "00".repeat(16) + GROUP
                        + "8700 CSUM 00000000" + TARGET_HEX),
                detection);
    }

    @Test
    void validationNamesTheInvalidField() {
        assertEquals(FrameVerdict.NOT_NDP, reason(REQUEST.replace("86dd", "0800")));
        assertEquals(FrameVerdict.VLAN_TAGGED, reason(REQUEST.replace("86dd", "81000005 86dd")));
        assertEquals(FrameVerdict.VLAN_TAGGED, reason(REQUEST.replace("86dd", "88a80005 86dd")));
        assertEquals(FrameVerdict.NOT_NDP, reason(REQUEST.replace("60000000", "40000000")));
        assertEquals(FrameVerdict.NOT_NDP, reason(REQUEST.replace("3a ff", "11 ff")), "UDP");
        assertEquals(FrameVerdict.NOT_NDP, reason(REQUEST.replace("3a ff", "00 ff")), "a hop-by-hop header");
        assertEquals(FrameVerdict.NOT_NDP, reason(REQUEST.replace("8700 CSUM", "8500 CSUM")), "a router solicitation");
        assertEquals(FrameVerdict.WRONG_HOP_LIMIT, reason(REQUEST.replace("3a ff", "3a fe")));
        assertEquals(FrameVerdict.WRONG_CODE, reason(REQUEST.replace("8700 CSUM", "8701 CSUM")));
        assertEquals(FrameVerdict.MULTICAST_TARGET, reason(REQUEST.replace(TARGET_HEX, GROUP)));
        assertEquals(FrameVerdict.BROKEN_OPTION, reason(REQUEST.replace("0101 ", "0100 ")), "length 0");
        assertEquals(FrameVerdict.BROKEN_OPTION, reason(REQUEST.replace("0101 ", "0102 ")), "beyond the end");
        assertEquals(
                FrameVerdict.BROKEN_OPTION,
                reason(REQUEST.replace("0020 3a", "0024 3a") + "0e010000"),
                "half an option");
        assertEquals(
                FrameVerdict.BROKEN_OPTION,
                reason(REQUEST.replace("0020 3a", "0028 3a").replace("0101 ", "0102 ") + "00".repeat(8)),
                "an InfiniBand address");
        assertEquals(FrameVerdict.WRONG_SOURCE, reason(REQUEST.replace(FROM_HOST, "00".repeat(16))), "with an option");
        assertEquals(FrameVerdict.WRONG_SOURCE, reason(REQUEST.replace(FROM_HOST, GROUP)));
        String detection = "3333ffabcd01 02005e005301 86dd 60000000 0018 3a ff" + "00".repeat(16) + GROUP
                + "8700 CSUM 00000000" + TARGET_HEX;
        valid(withChecksum(detection));
        assertEquals(
                FrameVerdict.WRONG_SOURCE,
                reason(detection.replace(GROUP, "ff02000000000000000000 0000000001")),
                "to all nodes");
        String answer = "333300000001 02005e005301 86dd 60000000 0018 3a ff" + FROM_HOST
                + "ff020000000000000000000000000001" + "8800 CSUM 20000000" + TARGET_HEX;
        valid(withChecksum(answer));
        assertEquals(FrameVerdict.SOLICITED_BUT_MULTICAST, reason(answer.replace("20000000", "60000000")));
        assertEquals(FrameVerdict.WRONG_SOURCE, reason(answer.replace(FROM_HOST, "00".repeat(16))));
    }

    @Test
    void everyWrongChecksumIsSeen() {
        byte[] frame = withChecksum(REQUEST);
        for (int bit = 0; bit < 16; bit++) {
            byte[] bad = frame.clone();
            bad[NdpView.CHECKSUM + bit / 8] ^= (byte) (1 << bit % 8);
            assertEquals(FrameVerdict.WRONG_CHECKSUM, NdpValidator.validate(bad, bad.length));
        }
    }

    @Test
    void everyShorterFrameIsTruncated() {
        byte[] frame = withChecksum(REQUEST);
        for (int length = -1; length < frame.length; length++) {
            assertEquals(FrameVerdict.TRUNCATED, NdpValidator.validate(frame, length), "captured " + length);
            assertEquals(
                    FrameVerdict.TRUNCATED,
                    NdpValidator.validate(Arrays.copyOf(frame, Math.max(0, length)), 128),
                    "array of " + length);
        }
        assertEquals(FrameVerdict.VALID, NdpValidator.validate(frame, frame.length));
        assertEquals(FrameVerdict.TRUNCATED, reason(REQUEST.replace("0020 3a", "0017 3a")), "no room for the target");
        assertEquals(
                FrameVerdict.TRUNCATED, reason(REQUEST.replace("0020 3a", "ffff 3a")), "the maximum payload length");
    }

    @Test
    void paddingOfAnyKindIsIgnored() {
        byte[] frame = Arrays.copyOf(withChecksum(REQUEST), 9000);
        Arrays.fill(frame, NdpWriter.LENGTH, frame.length, (byte) 0xaa);
        assertEquals(valid(withChecksum(REQUEST)), valid(frame));
    }

    @Test
    void skipsUnknownOptions() {
        String nonce = REQUEST.replace("0020 3a", "0028 3a").replace("0101 02", "0e01 616263646566 0101 02");
        assertEquals(Optional.of(HOST), valid(withChecksum(nonce)).sourceLinkLayer());
    }

    @Test
    void encodingAndDecodingRoundTrip() {
        Random random = new Random(4861);
        for (int i = 0; i < 2000; i++) {
            boolean isSolicitation = random.nextBoolean();
            NdpPacket packet = new NdpPacket(
                    mac(random),
                    mac(random),
                    unicast(random),
                    unicast(random),
                    isSolicitation
                            ? new NdpPacket.Message.Solicitation()
                            : new NdpPacket.Message.Advertisement(
                                    random.nextBoolean(), random.nextBoolean(), random.nextBoolean()),
                    unicast(random),
                    random.nextBoolean() ? Optional.of(mac(random)) : Optional.empty(),
                    random.nextBoolean() ? Optional.of(mac(random)) : Optional.empty());
            assertEquals(packet, valid(packet.encode()));
        }
    }

    private static MacAddress mac(Random random) {
        return new MacAddress(random.nextLong() >>> 16);
    }

    private static IpAddress unicast(Random random) {
        return new IpAddress(0x2001_0db8_0000_0000L + random.nextInt(1 << 30), random.nextLong());
    }

    private void assertFrame(String hex) {
        assertArrayEquals(withChecksum(hex), out);
    }

    private static FrameVerdict reason(String hex) {
        byte[] frame = withChecksum(hex);
        return switch (NdpPacket.decode(frame, frame.length)) {
            case NdpPacket.Decoded.Invalid(FrameVerdict reason) -> reason;
            case NdpPacket.Decoded.Valid(NdpPacket packet) -> throw new AssertionError("readable: " + packet);
        };
    }

    private static NdpPacket valid(byte[] frame) {
        return switch (NdpPacket.decode(frame, frame.length)) {
            case NdpPacket.Decoded.Valid(NdpPacket packet) -> packet;
            case NdpPacket.Decoded.Invalid(FrameVerdict reason) -> throw new AssertionError("not readable: " + reason);
        };
    }

    /** Returns the frame with the correct checksum in place of CSUM, unless its payload length exceeds the frame. */
    private static byte[] withChecksum(String hex) {
        byte[] frame = HexFormat.of().parseHex(hex.replace("CSUM", "0000").replace(" ", ""));
        int length = NdpView.payloadLength(frame);
        if (NdpView.ICMP + length <= frame.length) {
            NetworkOrder.writeU16(frame, NdpView.CHECKSUM, ~NdpView.sum(frame));
        }
        return frame;
    }
}
