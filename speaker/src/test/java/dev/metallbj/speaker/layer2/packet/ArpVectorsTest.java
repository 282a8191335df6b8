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
 * Compares ARP handling with MetalLB's, using {@code l2-arp.json}. Each intended difference (behaviour 12) is asserted
 * under a named rule, and the number of cases for each rule is printed.
 */
final class ArpVectorsTest {
    private final Map<String, Integer> casesByRule = new TreeMap<>();

    @Test
    void repliesMatchMetalLb() {
        int cases = 0;
        for (JsonNode c : Vectors.cases("l2-arp.json")) {
            String id = c.get("id").textValue();
            switch (c.get("kind").textValue()) {
                case "request" -> checkRequest(id, c);
                case "gratuitous" -> checkGratuitous(id, c);
                default -> throw new AssertionError(id + ": unknown kind");
            }
            cases++;
        }
        System.out.println("l2-arp.json: " + cases + " cases, of these by rules of behaviour 12: " + casesByRule);
    }

    private void checkRequest(String id, JsonNode c) {
        byte[] frame = hex(c.get("frame"));
        MacAddress mac = MacAddress.parse(c.get("interfaceMac").textValue());
        Responder responder = new ArpResponder(c.get("interface").textValue(), mac);
        byte[] reply = new byte[EthernetFrame.MIN_LENGTH];
        FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.of(c.get("announced"));
        FrameVerdict verdict = responder.respond(frame, frame.length, announced, reply);
        String decision = c.get("decision").textValue();
        assertEquals(expected(decision, frame, mac), verdict, id);
        if (verdict == FrameVerdict.REPLY) {
            assertArrayEquals(hex(c.get("reply")), reply, id);
        }
        if (verdict == FrameVerdict.GRATUITOUS) {
            assertTrue(responder.isForeignClaim(frame, frame.length, announced), id);
        }
    }

    private FrameVerdict expected(String decision, byte[] frame, MacAddress mac) {
        return switch (decision) {
            case "arpReply" -> FrameVerdict.NOT_A_REQUEST;
            case "ethernetDestination" -> FrameVerdict.OTHER_DESTINATION;
            // MetalLB accepts a hardware address of another length, and then reads the IP at the wrong offset.
            case "notAnnounced" -> frame[18] == 6 ? FrameVerdict.NOT_ANNOUNCED : FrameVerdict.WRONG_ADDRESS_LENGTH;
            case "notThisInterface" -> FrameVerdict.OTHER_INTERFACE;
            case "error" ->
                frame.length > 19 && frame[19] != 4 ? FrameVerdict.WRONG_ADDRESS_LENGTH : FrameVerdict.TRUNCATED;
            case "nothing readable (malformed frame skipped)" -> FrameVerdict.NOT_ARP;
            case "answer" -> byRuleOfSection12(frame, mac);
            default -> throw new AssertionError("unknown decision " + decision);
        };
    }

    private FrameVerdict byRuleOfSection12(byte[] frame, MacAddress mac) {
        if (EthernetFrame.etherType(frame) == EthernetFrame.TYPE_VLAN) {
            return rule("VLAN tag dropped", FrameVerdict.VLAN_TAGGED);
        }
        if (NetworkOrder.readU16(frame, 14) != 1) {
            return rule("hardware and protocol type checked", FrameVerdict.WRONG_HARDWARE_TYPE);
        }
        if (NetworkOrder.readU16(frame, 16) != 0x0800) {
            return rule("hardware and protocol type checked", FrameVerdict.WRONG_PROTOCOL_TYPE);
        }
        if (NetworkOrder.readU32(frame, 28) == NetworkOrder.readU32(frame, 38)) {
            boolean own = EthernetFrame.source(frame) == mac.bits();
            return rule("gratuitous request gets no reply", own ? FrameVerdict.OWN_FRAME : FrameVerdict.GRATUITOUS);
        }
        return FrameVerdict.REPLY;
    }

    private void checkGratuitous(String id, JsonNode c) {
        byte[] expected = hex(c.get("frame"));
        MacAddress mac = MacAddress.parse(c.get("interfaceMac").textValue());
        int ip = IpAddress.parse(c.get("ip").textValue()).v4Bits();
        byte[] sent = new byte[EthernetFrame.MIN_LENGTH];
        if (ArpView.operation(expected) == ArpView.REQUEST) {
            ArpWriter.gratuitousRequest(sent, mac.bits(), ip);
        } else {
            ArpWriter.gratuitousReply(sent, mac.bits(), ip);
            mac.writeTo(expected, 32);
            rule("target hardware address in reply form", FrameVerdict.REPLY);
        }
        assertArrayEquals(expected, sent, id);
    }

    private FrameVerdict rule(String name, FrameVerdict ours) {
        casesByRule.merge(name, 1, Integer::sum);
        return ours;
    }

    private static byte[] hex(JsonNode text) {
        return HexFormat.of().parseHex(text.textValue());
    }
}
