package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.Ndp;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks IPv6 against the kernel's own neighbor discovery, behind a switch with MLD snooping and a querier. Each test
 * continues from the state that the previous one left.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class Ipv6IT {
    private static final String OPERATOR = "metallb-system";
    private static final String CONFIG = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata:
              name: both
            spec:
              addresses: [192.0.2.0/28, "2001:db8:100::ab:cd00/120"]
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata:
              name: both
            """;
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata:
              name: web
            spec:
              type: LoadBalancer
              ipFamilyPolicy: RequireDualStack
              selector: {app: web}
              ports:
                - {name: http, port: 80}
                - {name: dns, port: 53, protocol: UDP}
            """;
    // Offsets in a solicitation (RFC 8200, RFC 4861).
    private static final int IP = 14;
    private static final int PAYLOAD_LENGTH = IP + 4;
    private static final int HOP_LIMIT = IP + 7;
    private static final int CHECKSUM = IP + 42;
    private static final int OPTION_LENGTH = IP + 65;
    // The source IP of malformed solicitations. No host has it.
    private static final IpAddress BAD = IpAddress.parse("2001:db8:51::250");

    @AutoClose
    private ProductFixture product;

    private ClientHost client;
    private List<LabNode> nodes;
    private String v4;
    private String v6;
    private LabNode announcer;
    private int nextGood = 0x1000; // numbers the source IPs of valid solicitations

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(2));
        client = product.lab().client();
        nodes = product.lab().nodes();
        product.lab().segment().startMulticastQuerier();
        product.lab().apiServer().manifests().applyText(CONFIG, OPERATOR, Map.of());
        product.lab().apiServer().manifests().applyText(SERVICE, "default", Map.of());
        product.serveEverywhere("default", "web");
        assertTrue(
                Await.until(TIMEOUT, () -> product.addresses("default", "web").size() == 2),
                () -> ProductFixture.log(product.controller()));
        List<String> addresses = product.addresses("default", "web");
        v4 = ofFamily(IpFamily.IPV4, addresses);
        v6 = ofFamily(IpFamily.IPV6, addresses);
        announcer = product.awaitAnnouncer(addresses.getFirst(), nodes);
    }

    private static String ofFamily(IpFamily family, List<String> addresses) {
        return addresses.stream()
                .filter(ip -> IpAddress.parse(ip).family() == family)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + family + " in " + addresses));
    }

    @Test
    @Order(1)
    void oneNodeAnswersForBothFamiliesBehindMldSnooping() throws IOException {
        product.awaitAnnouncedBy(v4, announcer, "eth0");
        product.awaitAnnouncedBy(v6, announcer, "eth0");
        client.flushNeighbors();
        assertEquals(announcer.name(), client.http(v6, 80).body().trim());
        assertEquals(Optional.of(mac(announcer)), client.neighbor(v6));
        assertEquals(announcer.name(), client.udp(v6, 53, "who").orElse("none").split("\\s+")[0]);
        assertEquals(1, groupsJoined(announcer), "the announcer has joined the solicited-node group");
        assertEquals(0, groupsJoined(other(announcer)), "the other node has not joined it");
        String requests = "metallb_layer2_requests_received{ip=\"" + v6 + "\"}";
        String responses = "metallb_layer2_responses_sent{ip=\"" + v6 + "\"}";
        assertTrue(metric(announcer, requests) > 0);
        // The speaker counts a response after it has sent it.
        assertTrue(
                Await.until(TIMEOUT, () -> metric(announcer, requests) == metric(announcer, responses)),
                () -> metric(announcer, requests) + " requests, but " + metric(announcer, responses) + " responses");
    }

    /** The switch forwards a solicitation only to ports that have joined its multicast group. */
    @Test
    @Order(2)
    void solicitationsReachOnlyTheGroupMember() {
        try (PacketCapture there = PacketCapture.on(announcer.host().port(), "icmp6 and ip6[40] = 135");
                PacketCapture elsewhere =
                        PacketCapture.on(other(announcer).host().port(), "icmp6 and ip6[40] = 135")) {
            client.inject(solicitation(client.mac(), IpAddress.parse("2001:db8:51::251")));
            assertTrue(there.await(this::isFromClient, TIMEOUT).isPresent());
            assertEquals(List.of(), elsewhere.frames(this::isFromClient));
        }
    }

    @Test
    @Order(3)
    void unicastSolicitationsGetAReply() {
        IpAddress sender = IpAddress.parse("2001:db8:51::252");
        IpAddress target = IpAddress.parse(v6);
        try (PacketCapture wire = client.capture("icmp6 and ip6[40] = 136")) {
            client.inject(new Ndp(
                            mac(announcer),
                            client.mac(),
                            sender,
                            target,
                            Ndp.SOLICITATION,
                            0,
                            target,
                            Optional.of(client.mac()))
                    .encode());
            Ndp answer = Ndp.of(wire.await(frame -> isTo(frame, sender), TIMEOUT)
                            .orElseThrow()
                            .bytes())
                    .orElseThrow();
            assertEquals(Ndp.SOLICITED, answer.flags());
            assertEquals(client.mac(), answer.destination());
            assertEquals(Optional.of(mac(announcer)), answer.linkLayerAddress());
        }
    }

    @Test
    @Order(3)
    void priorityTaggedFramesCountAsUntagged() {
        IpAddress sender = IpAddress.parse("2001:db8:51::253");
        try (PacketCapture wire = client.capture("icmp6 and ip6[40] = 136")) {
            client.inject(tagged(solicitation(client.mac(), sender), 0));
            assertTrue(wire.await(frame -> isTo(frame, sender), TIMEOUT).isPresent());
        }
    }

    @Test
    @Order(4)
    void duplicateAddressDetectionFindsTheAnnouncedIp() {
        client.host().namespace().sysctl("ipv6/conf/eth0/accept_dad", "1");
        client.host().namespace().ip("addr", "add", v6 + "/128", "dev", "eth0");
        try {
            assertTrue(
                    Await.until(
                            TIMEOUT,
                            () -> client.host()
                                    .namespace()
                                    .ip("addr", "show", "dev", "eth0", "to", v6)
                                    .contains("dadfailed")),
                    () -> client.host().namespace().ip("addr", "show", "dev", "eth0"));
        } finally {
            client.host().namespace().ip("addr", "del", v6 + "/128", "dev", "eth0");
            client.host().namespace().sysctl("ipv6/conf/eth0/accept_dad", "0");
        }
    }

    @Test
    @Order(5)
    void badFramesAreCountedAndNotAnswered() {
        assertDroppedAs("wrong_checksum", frame -> {
            frame[CHECKSUM]++;
            return frame;
        });
        assertDroppedAs("broken_option", frame -> {
            frame[OPTION_LENGTH] = 0;
            return withChecksum(frame);
        });
        assertDroppedAs("own_frame", frame -> {
            mac(announcer).writeTo(frame, 6);
            return frame;
        });
        assertDroppedAs("vlan_tagged", frame -> tagged(frame, 5));
        // The bridge or the kernel's filter drops these, so the speaker cannot count them.
        assertUnanswered(frame -> {
            frame[PAYLOAD_LENGTH] = 0x22; // like the truncated start of a jumbo frame
            return withChecksum(frame);
        });
        assertUnanswered(frame -> {
            frame[HOP_LIMIT] = 64;
            return frame;
        });
        assertUnanswered(frame -> Arrays.copyOf(frame, 77));
    }

    @Test
    @Order(6)
    void theSpeakerStillRepliesAfterRandomSolicitations() {
        Random random = new Random(4861);
        for (int i = 0; i < 5_000; i++) {
            byte[] frame = solicitation(client.mac(), BAD);
            for (int change = 0; change < 2; change++) {
                frame[IP + random.nextInt(frame.length - IP)] = (byte) random.nextInt(256);
            }
            client.inject(random.nextBoolean() ? withChecksum(frame) : frame);
        }
        assertTrue(Await.until(TIMEOUT, this::repliesToValidSolicitation));
        assertTrue(product.speaker(announcer).isHealthy());
        assertTrue(product.speaker(announcer).isReady());
    }

    @Test
    @Order(7)
    void anInterfaceRejoinsTheGroupAfterItWasDown() {
        SegmentPort port = announcer.host().port();
        port.interfaceDown();
        product.awaitAnnouncedBy(v6, other(announcer), "eth0");
        port.interfaceUp();
        // The interface lost its addresses when it went down, and gossip needs one.
        announcer.host().namespace().ip("addr", "replace", port.addresses().v6() + "/64", "dev", "eth0", "nodad");
        for (String prefix : AddressPlan.POOL_PREFIXES) {
            announcer.host().namespace().ip("route", "replace", prefix, "dev", "eth0");
        }
        product.awaitMembers(2);
        product.moveIpTo(v6, announcer);
        product.awaitAnnouncedBy(v4, announcer, "eth0");
        assertEquals(1, groupsJoined(announcer));
    }

    @Test
    @Order(8)
    void aFailoverMovesTheClientByAnUnsolicitedAdvertisement() throws IOException {
        client.http(v6, 80);
        assertEquals(Optional.of(mac(announcer)), client.neighbor(v6));
        LabNode survivor = other(announcer);
        try (PacketCapture wire = client.capture("icmp6 and ip6[40] = 136")) {
            announcer.host().unplug();
            CapturedFrame first = wire.await(frame -> frame.source().equals(mac(survivor)), TIMEOUT)
                    .orElseThrow(() -> new AssertionError(ProductFixture.log(product.speaker(survivor))));
            Ndp advertisement = Ndp.of(first.bytes()).orElseThrow();
            assertEquals(Ndp.OVERRIDE, advertisement.flags());
            assertEquals(Ndp.ALL_NODES, advertisement.destinationIp());
            assertEquals(IpAddress.parse(v6), advertisement.target());
        }
        assertTrue(Await.until(TIMEOUT, () -> client.neighbor(v6).equals(Optional.of(mac(survivor)))));
        assertEquals(survivor.name(), client.http(v6, 80).body().trim());
        announcer.host().plugIn();
        product.awaitMembers(2);
        product.moveIpTo(v6, announcer);
    }

    @Test
    @Order(9)
    void withoutEndpointsTheSpeakerStopsReplyingAndLeavesTheGroup() {
        product.lab().endpoints().setReady("default", "web", List.of());
        product.awaitNoReply(v6);
        product.awaitNoReply(v4);
        assertTrue(Await.until(TIMEOUT, () -> groupsJoined(announcer) == 0));
    }

    private void assertDroppedAs(String reason, UnaryOperator<byte[]> corrupt) {
        double before = dropped(reason);
        assertUnanswered(corrupt);
        assertTrue(
                Await.until(TIMEOUT, () -> dropped(reason) > before),
                () -> "nothing counted as " + reason + ":\n"
                        + product.speaker(announcer).metrics().text());
    }

    /**
     * The speaker reads frames in order. Once a later valid solicitation has its reply, the malformed one has been
     * handled.
     */
    private void assertUnanswered(UnaryOperator<byte[]> corrupt) {
        try (PacketCapture wire = client.capture("icmp6 and ip6[40] = 136")) {
            client.inject(corrupt.apply(solicitation(client.mac(), BAD)));
            assertTrue(Await.until(TIMEOUT, this::repliesToValidSolicitation), "no reply to the valid request");
            assertEquals(List.of(), wire.frames(frame -> isTo(frame, BAD)));
        }
    }

    private boolean repliesToValidSolicitation() {
        IpAddress good = IpAddress.parse("2001:db8:51::" + Integer.toHexString(nextGood++));
        try (PacketCapture wire = client.capture("icmp6 and ip6[40] = 136")) {
            client.inject(solicitation(client.mac(), good));
            return wire.await(frame -> isTo(frame, good), Duration.ofMillis(500))
                    .isPresent();
        }
    }

    private byte[] solicitation(MacAddress mac, IpAddress sender) {
        return Ndp.solicitation(mac, sender, IpAddress.parse(v6)).encode();
    }

    private static byte[] tagged(byte[] plain, int vlan) {
        byte[] tagged = new byte[plain.length + 4];
        System.arraycopy(plain, 0, tagged, 0, 12);
        tagged[12] = (byte) 0x81;
        tagged[14] = (byte) 0xa0; // the priority
        tagged[15] = (byte) vlan;
        System.arraycopy(plain, 12, tagged, 16, plain.length - 12);
        return tagged;
    }

    /** Sets a valid checksum (RFC 4443 section 2.3) for the part of the message that is present. */
    private static byte[] withChecksum(byte[] frame) {
        frame[CHECKSUM] = 0;
        frame[CHECKSUM + 1] = 0;
        int sum = 58 + ((frame[PAYLOAD_LENGTH] & 0xff) << 8 | frame[PAYLOAD_LENGTH + 1] & 0xff);
        for (int at = IP + 8; at + 1 < frame.length; at += 2) {
            sum += (frame[at] & 0xff) << 8 | frame[at + 1] & 0xff;
        }
        while (sum >> 16 != 0) {
            sum = (sum & 0xffff) + (sum >> 16);
        }
        frame[CHECKSUM] = (byte) (~sum >> 8);
        frame[CHECKSUM + 1] = (byte) ~sum;
        return frame;
    }

    private static boolean isTo(CapturedFrame frame, IpAddress sender) {
        return Ndp.of(frame.bytes())
                .filter(message -> message.destinationIp().equals(sender))
                .isPresent();
    }

    private boolean isFromClient(CapturedFrame frame) {
        return Ndp.of(frame.bytes())
                .filter(message -> message.source().equals(client.mac()))
                .filter(message -> message.target().equals(IpAddress.parse(v6)))
                .isPresent();
    }

    /** Returns how many memberships in the IP's solicited-node group the node's kernel lists for eth0. */
    private long groupsJoined(LabNode node) {
        String group = Ndp.solicitedNode(IpAddress.parse(v6)).toString();
        String shown = Commands.run("ip", "-n", node.host().namespace().name(), "-6", "maddr", "show", "dev", "eth0");
        return shown.lines().filter(line -> line.contains("inet6 " + group)).count();
    }

    private double dropped(String reason) {
        return metric(announcer, "metallb_layer2_frames_dropped{reason=\"" + reason + "\"}");
    }

    private double metric(LabNode node, String series) {
        return product.speaker(node).metrics().value(series).orElse(0);
    }

    private LabNode other(LabNode node) {
        return nodes.get(nodes.indexOf(node) == 0 ? 1 : 0);
    }

    private static MacAddress mac(LabNode node) {
        return ProductFixture.mac(node, "eth0");
    }
}
