package dev.metallbj.speaker.layer2.packet;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.Claim.Form;
import dev.metallbj.speaker.layer2.packet.NdpPacket.Message;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class NdpResponderTest {
    private static final String OURS = "2001:db8::ab:cd01";
    private static final MacAddress NODE = MacAddress.parse("02:00:5e:00:53:02");
    private static final MacAddress HOST = MacAddress.parse("02:00:5e:00:53:07");
    private static final MacAddress GROUP = MacAddress.parse("33:33:ff:ab:cd:01");
    private static final MacAddress ALL_NODES = MacAddress.parse("33:33:00:00:00:01");
    private static final IpAddress NODE_LOCAL = IpAddress.parse("fe80::2");
    private static final IpAddress HOST_LOCAL = IpAddress.parse("fe80::7");
    private static final IpAddress UNSPECIFIED = IpAddress.parse("::");
    private static final IpAddress IP_GROUP = IpAddress.parse("ff02::1:ffab:cd01");
    private static final IpAddress IP_ALL_NODES = IpAddress.parse("ff02::1");
    private static final Message SOLICITATION = new Message.Solicitation();

    private final NdpResponder responder = new NdpResponder("eth0", NODE, NODE_LOCAL);
    private final byte[] reply = new byte[NdpWriter.LENGTH];

    @Test
    void repliesToMulticastAndUnicastSolicitationsForAnnouncedIps() {
        FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on(OURS, "eth0", "eth2");
        NdpPacket expected = new NdpPacket(
                HOST,
                NODE,
                NODE_LOCAL,
                HOST_LOCAL,
                new Message.Advertisement(false, true, false),
                IpAddress.parse(OURS),
                Optional.empty(),
                Optional.of(NODE));
        byte[] toGroup = solicitation(GROUP, HOST_LOCAL, IP_GROUP, Optional.of(HOST));
        byte[] toTheAddress = solicitation(NODE, HOST_LOCAL, IpAddress.parse(OURS), Optional.of(HOST));
        byte[] toTheNode = solicitation(NODE, HOST_LOCAL, NODE_LOCAL, Optional.of(HOST));
        byte[] withoutOption = solicitation(NODE, HOST_LOCAL, IpAddress.parse(OURS), Optional.empty());
        for (byte[] frame : new byte[][] {toGroup, toTheAddress, toTheNode, withoutOption}) {
            assertEquals(FrameVerdict.REPLY, responder.respond(frame, frame.length, announced, reply));
            assertArrayEquals(expected.encode(), reply);
            assertFalse(responder.isForeignClaim(frame, frame.length, announced));
            assertEquals(Optional.empty(), Claim.read(frame, frame.length, "eth0"));
        }
    }

    @Test
    void repliesToDuplicateAddressDetection() {
        FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on(OURS);
        byte[] frame = solicitation(GROUP, UNSPECIFIED, IP_GROUP, Optional.empty());
        assertEquals(FrameVerdict.REPLY, responder.respond(frame, frame.length, announced, reply));
        NdpPacket expected = new NdpPacket(
                ALL_NODES,
                NODE,
                NODE_LOCAL,
                IP_ALL_NODES,
                new Message.Advertisement(false, false, true),
                IpAddress.parse(OURS),
                Optional.empty(),
                Optional.of(NODE));
        assertArrayEquals(expected.encode(), reply);
        assertTrue(responder.isForeignClaim(frame, frame.length, announced));
        assertEquals(
                Optional.of(claim(HOST, Form.DUPLICATE_ADDRESS_DETECTION)), Claim.read(frame, frame.length, "eth0"));
    }

    @Test
    void aDroppedFrameHasAReasonAndLeavesTheBufferUnchanged() {
        FakeAnnouncedAddresses here = FakeAnnouncedAddresses.on(OURS);
        byte[] request = solicitation(GROUP, HOST_LOCAL, IP_GROUP, Optional.of(HOST));
        assertSilent(FrameVerdict.NOT_ANNOUNCED, request, FakeAnnouncedAddresses.on("2001:db8:1::ab:cd01"));
        assertSilent(FrameVerdict.NOT_ANNOUNCED, request, FakeAnnouncedAddresses.on("192.0.2.1"));
        assertSilent(FrameVerdict.OTHER_INTERFACE, request, FakeAnnouncedAddresses.on(OURS, "eth1"));
        assertSilent(FrameVerdict.OTHER_DESTINATION, solicitation(HOST, HOST_LOCAL, IP_GROUP, Optional.of(HOST)), here);
        assertSilent(
                FrameVerdict.NO_LINK_LAYER_ADDRESS, solicitation(GROUP, HOST_LOCAL, IP_GROUP, Optional.empty()), here);
        assertSilent(FrameVerdict.OWN_FRAME, solicitation(GROUP, HOST_LOCAL, IP_GROUP, Optional.of(NODE)), here);
        byte[] looped = request.clone();
        NODE.writeTo(looped, MacAddress.LENGTH);
        assertSilent(FrameVerdict.OWN_FRAME, looped, here);
        assertSilent(FrameVerdict.NOT_A_REQUEST, advertisement(false, Optional.of(HOST)), here);
        assertSilent(FrameVerdict.TRUNCATED, Arrays.copyOf(request, 80), here);
    }

    @Test
    void doesNotReplyForTheMappedFormOfAnIpv4Address() {
        FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on("192.0.2.10");
        IpAddress mapped = IpAddress.parse("192.0.2.10");
        byte[] frame = new byte[NdpWriter.SHORT_LENGTH];
        NdpWriter.duplicateAddressDetection(frame, HOST.bits(), mapped.high(), mapped.low());

        assertSilent(FrameVerdict.NOT_ANNOUNCED, frame, announced);
        assertFalse(responder.isForeignClaim(frame, frame.length, announced));
    }

    @Test
    void readsClaims() {
        FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on(OURS);
        byte[] unsolicited = advertisement(false, Optional.of(HOST));
        byte[] solicited = advertisement(true, Optional.empty());
        assertTrue(responder.isForeignClaim(unsolicited, unsolicited.length, announced));
        assertTrue(responder.isForeignClaim(solicited, solicited.length, announced));
        assertTrue(
                responder.isForeignClaim(unsolicited, unsolicited.length, FakeAnnouncedAddresses.on("2001:db8::1")),
                "shows which node has an IP that this one does not announce");
        assertEquals(
                Optional.of(claim(HOST, Form.UNSOLICITED_ADVERTISEMENT)),
                Claim.read(unsolicited, unsolicited.length, "eth0"));
        assertEquals(
                Optional.of(claim(HOST, Form.SOLICITED_ADVERTISEMENT)),
                Claim.read(solicited, solicited.length, "eth0"));
        byte[] own = advertisement(false, Optional.of(NODE));
        assertTrue(responder.isForeignClaim(own, own.length, announced), "another host sends on behalf of this one");
        EthernetFrame.writeSource(own, NODE.bits());
        assertFalse(responder.isForeignClaim(own, own.length, announced), "returned by a network loop");
    }

    @Test
    void aClaimUsesTheTargetLinkLayerAddress() {
        MacAddress router = MacAddress.parse("02:00:5e:00:53:99");
        byte[] proxied = advertisement(false, Optional.of(router));
        assertEquals(
                Optional.of(new Claim(IpAddress.parse(OURS), router, HOST, Form.UNSOLICITED_ADVERTISEMENT, "eth0")),
                Claim.read(proxied, proxied.length, "eth0"));
    }

    /** A speaker sends such a frame to check whether it can stand in for another node. */
    @Test
    void aUnicastProxiedAdvertisementIsASpoofCheck() {
        byte[] test = advertisement(false, Optional.of(MacAddress.parse("02:00:5e:00:53:99")));
        EthernetFrame.writeDestination(test, NODE.bits());
        assertTrue(
                responder.isForeignClaim(test, test.length, FakeAnnouncedAddresses.on("2001:db8::1")),
                "for any address");
        assertEquals(
                Form.PASSAGE_TEST,
                Claim.read(test, test.length, "eth0").orElseThrow().form());
    }

    @Test
    void replyingDoesNotAllocate() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        FakeAnnouncedAddresses announced = FakeAnnouncedAddresses.on(OURS, "eth0");
        byte[] request = solicitation(GROUP, HOST_LOCAL, IP_GROUP, Optional.of(HOST));
        byte[] claim = advertisement(false, Optional.of(HOST));
        long allocated = Long.MAX_VALUE;
        for (int round = 0; round < 5; round++) {
            long before = threads.getCurrentThreadAllocatedBytes();
            for (int i = 0; i < 10_000; i++) {
                responder.respond(request, request.length, announced, reply);
                responder.isForeignClaim(claim, claim.length, announced);
            }
            allocated = Math.min(allocated, threads.getCurrentThreadAllocatedBytes() - before);
        }
        assertTrue(allocated < 1_000, allocated + " bytes for 20,000 frames");
    }

    private void assertSilent(FrameVerdict expected, byte[] frame, FakeAnnouncedAddresses announced) {
        Arrays.fill(reply, (byte) 0x55);
        byte[] before = reply.clone();
        assertEquals(expected, responder.respond(frame, frame.length, announced, reply));
        assertArrayEquals(before, reply);
    }

    private static byte[] solicitation(
            MacAddress destination, IpAddress source, IpAddress ipDestination, Optional<MacAddress> option) {
        return new NdpPacket(
                        destination,
                        HOST,
                        source,
                        ipDestination,
                        SOLICITATION,
                        IpAddress.parse(OURS),
                        option,
                        Optional.empty())
                .encode();
    }

    private static byte[] advertisement(boolean solicited, Optional<MacAddress> option) {
        return new NdpPacket(
                        solicited ? NODE : ALL_NODES,
                        HOST,
                        HOST_LOCAL,
                        solicited ? NODE_LOCAL : IP_ALL_NODES,
                        new Message.Advertisement(false, solicited, !solicited),
                        IpAddress.parse(OURS),
                        Optional.empty(),
                        option)
                .encode();
    }

    private static Claim claim(MacAddress mac, Form form) {
        return new Claim(IpAddress.parse(OURS), mac, form, "eth0");
    }
}
