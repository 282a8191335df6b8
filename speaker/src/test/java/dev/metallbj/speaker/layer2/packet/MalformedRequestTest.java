package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the responders drop a request for an announced address when one header field is invalid. */
final class MalformedRequestTest {
    private static final MacAddress NODE = MacAddress.parse("02:00:5e:00:53:21");
    private static final MacAddress CLIENT = MacAddress.parse("02:00:5e:00:53:22");
    private static final IpAddress IPV4 = IpAddress.parse("203.0.113.21");
    private static final IpAddress IPV6 = IpAddress.parse("2001:db8::21");
    private static final FakeAnnouncedAddresses ANNOUNCED =
            FakeAnnouncedAddresses.on(IPV4.toString()).and(IPV6.toString());

    /** Offsets count from the start of the Ethernet frame (RFC 826). */
    @ParameterizedTest
    @CsvSource({
        "15, WRONG_HARDWARE_TYPE",
        "17, WRONG_PROTOCOL_TYPE",
        "18, WRONG_ADDRESS_LENGTH",
        "19, WRONG_ADDRESS_LENGTH"
    })
    void arp(int offset, FrameVerdict verdict) {
        ArpResponder responder = new ArpResponder("eth0", NODE);
        byte[] frame = new byte[EthernetFrame.MIN_LENGTH];
        byte[] reply = new byte[EthernetFrame.MIN_LENGTH];
        ArpWriter.probe(frame, NODE.bits(), CLIENT.bits(), IPV4.v4Bits());
        assertEquals(FrameVerdict.REPLY, responder.respond(frame, frame.length, ANNOUNCED, reply));
        frame[offset]++;
        assertEquals(verdict, responder.respond(frame, frame.length, ANNOUNCED, reply));
    }

    /** The validity checks are those of RFC 4861 section 7.1.1. */
    @ParameterizedTest
    @CsvSource({"20, NOT_NDP", "21, WRONG_HOP_LIMIT", "55, WRONG_CODE", "57, WRONG_CHECKSUM", "79, BROKEN_OPTION"})
    void ndp(int offset, FrameVerdict verdict) {
        NdpResponder responder = new NdpResponder("eth0", NODE, IpAddress.parse("fe80::21"));
        byte[] frame = solicitation(IPV6);
        byte[] reply = new byte[NdpWriter.LENGTH];
        assertEquals(FrameVerdict.REPLY, responder.respond(frame, frame.length, ANNOUNCED, reply));
        frame[offset]++;
        if (offset > 54 && verdict != FrameVerdict.WRONG_CHECKSUM) {
            frame[57]--; // Keeps the checksum valid: both bytes are the low half of a 16-bit word.
        }
        assertEquals(verdict, responder.respond(frame, frame.length, ANNOUNCED, reply));
    }

    private static byte[] solicitation(IpAddress target) {
        IpAddress source = IpAddress.parse("fe80::22");
        byte[] frame = new byte[NdpWriter.LENGTH];
        NdpWriter.unicastSolicitation(
                frame, NODE.bits(), CLIENT.bits(), source.high(), source.low(), target.high(), target.low());
        return frame;
    }
}
