package dev.metallbj.lab.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.probe.ArpPacket;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.Ndp;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReply;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpView;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the lab's network segment with two nodes and a client. Only kernels reply. */
@NeedsLab
class NetworkSegmentIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    /** How long to wait before concluding that there is no reply. */
    private static final Duration NO_REPLY_TIMEOUT = Duration.ofMillis(300);

    private static Run run;
    private static NetworkSegment segment;
    private static Host a;
    private static Host b;
    private static ClientHost client;
    private static String interfacesBefore;

    @BeforeAll
    static void build() {
        interfacesBefore = Commands.run("ip", "-brief", "link");
        run = Run.begin();
        segment = NetworkSegment.create(run);
        a = segment.addNode("a", 0, List.of("eth0", "ens3"));
        b = segment.addNode("b", 1, List.of("eth0"));
        client = new ClientHost(segment.addClient("client", 0), run);
    }

    @AfterAll
    static void remove() {
        String name = segment.namespace().name();
        run.close();
        assertFalse(Commands.run("ip", "netns", "list").contains(name));
    }

    @AfterEach
    void heal() {
        segment.heal();
        client.flushNeighbors();
    }

    @Test
    void theHostsInterfacesAreUnchanged() {
        assertEquals(interfacesBefore, Commands.run("ip", "-brief", "link"));
    }

    @Test
    void hostsReachEachOtherOverBothFamilies() {
        assertTrue(client.ping(a.addresses().v4(), TIMEOUT));
        assertTrue(client.ping(b.addresses().v6(), TIMEOUT));
        assertTrue(client.ping(AddressPlan.CONTROL_PLANE.v4(), TIMEOUT));
        assertFalse(client.ping("198.51.100.99", NO_REPLY_TIMEOUT));
    }

    @Test
    void onlyTheOwnerRepliesToAnArpRequest() {
        List<ResolutionReply> answers = client.arp(b.addresses().v4());
        assertEquals(1, answers.size(), answers::toString);
        assertEquals(MacAddress.parse(b.addresses().mac()), answers.getFirst().mac());
        assertTrue(client.arp("192.0.2.1").isEmpty());
    }

    @Test
    void twoOwnersSendTwoReplies() {
        for (Host host : List.of(a, b)) {
            host.namespace().ip("addr", "add", "192.0.2.9/32", "dev", "eth0");
        }
        try {
            assertEquals(2, client.arp("192.0.2.9").size());
        } finally {
            for (Host host : List.of(a, b)) {
                host.namespace().ip("addr", "del", "192.0.2.9/32", "dev", "eth0");
            }
        }
    }

    @Test
    void theBridgeShowsEveryFrameOnce() {
        try (PacketCapture wire = PacketCapture.onBridge(segment, "arp")) {
            client.inject(client.arpRequest(IpAddress.parse("192.0.2.77")));
            assertTrue(wire.await(frame -> frame.arp().isPresent(), TIMEOUT).isPresent());
            wire.await(frame -> false, NO_REPLY_TIMEOUT);
            assertEquals(
                    1,
                    wire.frames(frame -> asksFor(frame.arp().orElseThrow(), "192.0.2.77"))
                            .size());
        }
    }

    private static boolean asksFor(ArpPacket arp, String ip) {
        return arp.targetIp().equals(IpAddress.parse(ip));
    }

    @Test
    void theNeighborCacheCanBeReadAndFlushed() {
        assertTrue(client.ping(a.addresses().v4(), TIMEOUT));
        assertEquals(
                MacAddress.parse(a.addresses().mac()),
                client.neighbor(a.addresses().v4()).orElseThrow());
        client.flushNeighbors();
        assertTrue(client.neighbor(a.addresses().v4()).isEmpty());
    }

    @Test
    void aCutSeparatesOnlyTheTwoHosts() {
        segment.cut(client.host(), a);
        assertFalse(client.ping(a.addresses().v4(), NO_REPLY_TIMEOUT));
        assertTrue(client.ping(b.addresses().v4(), TIMEOUT));

        segment.cutFromControlPlane(client.host());
        assertFalse(client.ping(AddressPlan.CONTROL_PLANE.v4(), NO_REPLY_TIMEOUT));

        segment.heal();
        client.flushNeighbors();
        assertTrue(client.ping(a.addresses().v4(), TIMEOUT));
        assertTrue(client.ping(AddressPlan.CONTROL_PLANE.v4(), TIMEOUT));
    }

    /** The client sends each reply twice: with another host's MAC and with its own. */
    @Test
    void arpInspectionDropsRepliesWithAnotherHostsMac() {
        segment.enableArpInspection();
        MacAddress own = client.mac();
        MacAddress other = MacAddress.parse(a.addresses().mac());
        MacAddress to = MacAddress.parse(b.addresses().mac());
        IpAddress v4 = IpAddress.parse("192.0.2.9");
        IpAddress v6 = IpAddress.parse("2001:db8:100::9");
        IpAddress to4 = IpAddress.parse(b.addresses().v4());
        IpAddress to6 = IpAddress.parse(b.addresses().v6());
        try (PacketCapture wire = PacketCapture.on(b.port(), "ether src " + own)) {
            for (MacAddress named : List.of(other, own)) {
                client.inject(new ArpPacket(to, own, ArpView.REPLY, named, v4, to, to4).encode());
                client.inject(
                        new Ndp(to, own, v6, to6, Ndp.ADVERTISEMENT, Ndp.OVERRIDE, v6, Optional.of(named)).encode());
            }
            wire.await(frame -> false, NO_REPLY_TIMEOUT);
            assertEquals(
                    List.of(own),
                    wire.frames().stream()
                            .flatMap(frame -> frame.arp().stream())
                            .map(ArpPacket::senderMac)
                            .toList());
            assertEquals(
                    List.of(Optional.of(own)),
                    wire.frames().stream()
                            .flatMap(frame -> Ndp.of(frame.bytes()).stream())
                            .map(Ndp::linkLayerAddress)
                            .toList());
        }
    }

    @Test
    void aOneWayCutLetsTheOtherDirectionThrough() {
        segment.cutOneWay(a, client.host());
        try (PacketCapture wire = PacketCapture.on(a.port(), "arp")) {
            assertFalse(client.ping(a.addresses().v4(), NO_REPLY_TIMEOUT));
            assertTrue(client.ping(b.addresses().v4(), TIMEOUT));
            assertFalse(
                    wire.frames(frame -> frame.source().equals(client.mac())).isEmpty(), "the request arrives");
        }
        segment.heal();
        segment.cutOneWay(client.host(), a);
        try (PacketCapture wire = PacketCapture.on(a.port(), "arp")) {
            assertFalse(client.ping(a.addresses().v4(), NO_REPLY_TIMEOUT));
            assertTrue(wire.frames(frame -> frame.source().equals(client.mac())).isEmpty(), "no request arrives");
        }
    }

    @Test
    void aNodeCanBeCutFromAllOthersAndStillBeReachedByClients() {
        segment.cutFromNodes(a);
        assertTrue(client.ping(a.addresses().v4(), TIMEOUT));
        assertTrue(client.ping(b.addresses().v4(), TIMEOUT));
        assertFalse(reaches(a, b, NO_REPLY_TIMEOUT));
        segment.heal();
        assertTrue(reaches(a, b, TIMEOUT));
    }

    @Test
    void packetLossAppliesInBothDirections() throws InterruptedException {
        segment.lose(b, 20);
        try (ResolutionProbe probe = ResolutionProbe.start(client, b.addresses().v4(), Duration.ofMillis(1))) {
            Thread.sleep(600);
            ResolutionReport report = probe.report();
            // Losing 20% of the requests and 20% of the replies leaves 36% without a reply.
            double lost = report.unanswered() / (double) report.sent();
            assertTrue(report.sent() > 100 && lost > 0.15 && lost < 0.6, report::toString);
        }
        assertThrows(IllegalArgumentException.class, () -> segment.lose(b, 100));
    }

    @Test
    void blockingAPortLeavesOtherPortsOpen() throws IOException {
        segment.block(b, 7946);
        assertFalse(connects(a, b, 7946));
        assertTrue(connects(a, b, 7947));
        segment.heal();
        assertTrue(connects(a, b, 7946));
    }

    /** Returns whether a TCP connection attempt gets any response, including a refusal. */
    private static boolean connects(Host from, Host to, int port) throws IOException {
        return from.namespace().call(() -> {
            try (Socket socket = new Socket()) {
                socket.connect(new InetSocketAddress(to.addresses().v4(), port), (int) NO_REPLY_TIMEOUT.toMillis());
                return true;
            } catch (ConnectException e) {
                return true;
            } catch (SocketTimeoutException e) {
                return false;
            }
        });
    }

    private static boolean reaches(Host from, Host to, Duration timeout) {
        return from.namespace().call(() -> {
            try {
                return InetAddress.getByName(to.addresses().v4()).isReachable((int) timeout.toMillis());
            } catch (IOException e) {
                return false;
            }
        });
    }

    @Test
    void unpluggingAHostRemovesItsCarrier() {
        b.unplug();
        try {
            assertFalse(client.ping(b.addresses().v4(), NO_REPLY_TIMEOUT));
            assertTrue(b.namespace().ip("link", "show", "eth0").contains("NO-CARRIER"));
        } finally {
            b.plugIn();
        }
        assertTrue(client.ping(b.addresses().v4(), TIMEOUT));
    }

    @Test
    void aNameTooLongForAnInterfaceIsRejected() {
        assertThrows(IllegalArgumentException.class, () -> segment.addNode("a-rather-long-name", 5, List.of("eth0")));
    }
}
