package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.vectors.Vectors;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Compares the speaker's frames with those captured from MetalLB in {@code l2-wire.json}. Each intended difference
 * (behaviour 12) is asserted under a named rule, and the number of cases for each rule is printed.
 */
final class WireVectorsTest {
    private final Map<String, Integer> casesByKind = new TreeMap<>();
    private final Map<String, Integer> casesByRule = new TreeMap<>();
    private final JsonNode file = Vectors.json("l2-wire.json");
    private final JsonNode announcing = file.get("announcing");
    private final String name = announcing.get("interface").textValue();
    private final MacAddress mac = MacAddress.parse(announcing.get("mac").textValue());
    private final IpAddress linkLocal =
            IpAddress.parse(announcing.get("linkLocal").textValue());
    private final FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.of(announcing.get("announced"));

    @Test
    void framesMatchMetalLb() {
        for (JsonNode c : file.get("cases")) {
            byte[] frame = hex(c.get("frame"));
            boolean arp = EthernetFrame.etherType(frame) == EthernetFrame.TYPE_ARP;
            String kind = c.get("kind").textValue();
            switch (kind) {
                case "arp" -> checkArp(c, frame);
                case "ns", "na", "rs" -> checkNdp(c, frame);
                case "burst" -> {
                    if (arp) {
                        checkArpBurst(frame);
                    } else {
                        checkNdpBurst(frame);
                    }
                }
                default -> throw new AssertionError(kind + " is unknown");
            }
            casesByKind.merge(kind.equals("burst") ? "burst of " + (arp ? "ARP" : "NDP") : kind, 1, Integer::sum);
        }
        System.out.println("l2-wire.json: " + casesByKind + ", of these by rules of behaviour 12: " + casesByRule);
    }

    private void checkArp(JsonNode c, byte[] frame) {
        String id = c.get("id").textValue();
        byte[] reply = new byte[EthernetFrame.MIN_LENGTH];
        FrameVerdict verdict = new ArpResponder(name, mac).respond(frame, frame.length, announced, reply);
        if (ArpView.isGratuitous(frame)) {
            assertTrue(c.get("answered").booleanValue(), id);
            assertEquals(FrameVerdict.GRATUITOUS, verdict, id);
            rule("gratuitous request gets no reply");
            return;
        }
        assertEquals(c.get("answered").booleanValue(), verdict == FrameVerdict.REPLY, id);
        switch (c.get("reason").asText()) {
            case "null" -> assertArrayEquals(hex(c.get("reply")), reply, id);
            case "notAnnounced" -> assertEquals(FrameVerdict.NOT_ANNOUNCED, verdict, id);
            case "arpReply" -> assertEquals(FrameVerdict.NOT_A_REQUEST, verdict, id);
            default -> throw new AssertionError(id + ": unknown reason");
        }
    }

    private void checkNdp(JsonNode c, byte[] frame) {
        String id = c.get("id").textValue();
        byte[] reply = new byte[NdpWriter.LENGTH];
        FrameVerdict verdict = new NdpResponder(name, mac, linkLocal).respond(frame, frame.length, announced, reply);
        assertEquals(expected(c, frame), verdict, id);
        if (verdict == FrameVerdict.REPLY && c.get("answered").booleanValue()) {
            assertArrayEquals(withoutFlowLabel(hex(c.get("reply"))), reply, id);
        } else if (verdict == FrameVerdict.REPLY) {
            IpAddress asked = IpAddress.parse(c.at("/frameDecoded/target").textValue());
            assertEquals(asked, answer(reply).target(), id);
        }
    }

    private FrameVerdict expected(JsonNode c, byte[] frame) {
        return switch (c.get("reason").asText()) {
            case "null" -> byRuleOfSection12(frame);
            case "notAnnounced" -> FrameVerdict.NOT_ANNOUNCED;
            case "notThisInterface" -> FrameVerdict.OTHER_INTERFACE;
            case "checksum" -> FrameVerdict.WRONG_CHECKSUM;
            case "malformed" -> FrameVerdict.BROKEN_OPTION;
            case "messageType" ->
                c.get("kind").textValue().equals("na") ? FrameVerdict.NOT_A_REQUEST : FrameVerdict.NOT_NDP;
            case "noSourceLinkLayerAddress" -> {
                if (!NdpView.hasUnspecifiedSource(frame)) {
                    yield FrameVerdict.NO_LINK_LAYER_ADDRESS;
                }
                rule("duplicate address detection is answered");
                yield FrameVerdict.REPLY;
            }
            case "MetalLB's raw socket never sees it (the address is not local)" -> {
                rule("unicast solicitation to the address is answered");
                yield FrameVerdict.REPLY;
            }
            default -> throw new AssertionError(c.get("id") + ": unknown reason");
        };
    }

    private FrameVerdict byRuleOfSection12(byte[] frame) {
        if (frame[NdpView.HOP_LIMIT] != -1) {
            rule("hop limit checked");
            return FrameVerdict.WRONG_HOP_LIMIT;
        }
        if (frame[NdpView.CODE] != 0) {
            rule("code checked");
            return FrameVerdict.WRONG_CODE;
        }
        return FrameVerdict.REPLY;
    }

    private void checkArpBurst(byte[] frame) {
        byte[] sent = new byte[EthernetFrame.MIN_LENGTH];
        if (ArpView.operation(frame) == ArpView.REPLY) {
            ArpWriter.gratuitousReply(sent, mac.bits(), ArpView.senderIp(frame));
            mac.writeTo(frame, 32);
            rule("target hardware address in reply form");
        } else {
            ArpWriter.gratuitousRequest(sent, mac.bits(), ArpView.senderIp(frame));
        }
        assertArrayEquals(frame, sent);
    }

    private void checkNdpBurst(byte[] frame) {
        byte[] sent = new byte[NdpWriter.LENGTH];
        NdpWriter.unsolicitedAdvertisement(
                sent,
                mac.bits(),
                linkLocal.high(),
                linkLocal.low(),
                NdpView.targetHigh(frame),
                NdpView.targetLow(frame));
        assertArrayEquals(withoutFlowLabel(frame), sent);
    }

    // In MetalLB's frames, the kernel chose a flow label for each socket (RFC 6437). The speaker always sends 0.
    private static byte[] withoutFlowLabel(byte[] frame) {
        NetworkOrder.writeU32(frame, NdpView.IP, NetworkOrder.readU32(frame, NdpView.IP) & 0xfff0_0000);
        return frame;
    }

    private static NdpPacket answer(byte[] reply) {
        return switch (NdpPacket.decode(reply, reply.length)) {
            case NdpPacket.Decoded.Valid(NdpPacket packet) -> packet;
            case NdpPacket.Decoded.Invalid(FrameVerdict reason) -> throw new AssertionError("not readable: " + reason);
        };
    }

    private void rule(String rule) {
        casesByRule.merge(rule, 1, Integer::sum);
    }

    private static byte[] hex(JsonNode text) {
        return HexFormat.of().parseHex(text.textValue());
    }
}
