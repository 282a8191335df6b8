package dev.metallbj.lab.network;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.probe.ArpResponder;
import dev.metallbj.lab.probe.ClaimForm;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.Ndp;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.probe.Reflector;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReply;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.run.Await;
import dev.metallbj.lab.run.Run;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Tests the lab's simulated network faults and its probes for both IP families. Only kernels reply, so the expected
 * results are known.
 */
@NeedsLab
class NetworkFaultsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration WINDOW = Duration.ofMillis(200);

    @AutoClose
    private static Run run;

    private static NetworkSegment segment;
    private static Host a;
    private static Host b;
    private static ClientHost client;
    private static ClientHost otherHost;

    @BeforeAll
    static void build() {
        run = Run.begin();
        segment = NetworkSegment.create(run);
        a = segment.addNode("a", 0, List.of("eth0"));
        b = segment.addNode("b", 1, List.of("eth0"));
        client = new ClientHost(segment.addClient("client", 0), run);
        otherHost = new ClientHost(segment.addClient("other", 1), run);
    }

    @AfterEach
    void heal() {
        segment.heal();
        client.flushNeighbors();
    }

    private static List<MacAddress> answers(ClientHost from, String ip) {
        return from.resolve(ip, WINDOW).stream().map(ResolutionReply::mac).toList();
    }

    private static MacAddress mac(Host host) {
        return MacAddress.parse(host.addresses().mac());
    }

    @Test
    void onlyTheOwnerRepliesToASolicitation() throws InterruptedException {
        assertEquals(List.of(mac(b)), answers(client, b.addresses().v6()));
        assertEquals(List.of(), answers(client, "2001:db8:100::1"));
        try (ResolutionProbe probe = ResolutionProbe.start(client, a.addresses().v6())) {
            Thread.sleep(300);
            ResolutionReport report = probe.report();
            assertEquals(Set.of(mac(a)), report.replyMacs(), report::toString);
            assertTrue(report.sent() > 10 && report.unanswered() * 2 < report.sent(), report::toString);
        }
    }

    @Test
    void twoOwnersOfAnIpv6AddressSendTwoReplies() {
        for (Host host : List.of(a, b)) {
            host.namespace().ip("addr", "add", "2001:db8:100::9/128", "dev", "eth0", "nodad");
        }
        try {
            assertEquals(Set.of(mac(a), mac(b)), Set.copyOf(answers(client, "2001:db8:100::9")));
        } finally {
            for (Host host : List.of(a, b)) {
                host.namespace().ip("addr", "del", "2001:db8:100::9/128", "dev", "eth0");
            }
        }
    }

    @Test
    void aProxyArpRouterRepliesForUnassignedIps() {
        Host router = segment.addClient("router", 9);
        router.proxyArp("192.0.2.0/24");
        assertEquals(List.of(mac(router)), answers(client, "192.0.2.200"));
        router.unplug();
    }

    @Test
    void arpSuppressionRepliesForAnUnpluggedHost() {
        String ip = a.addresses().v4();
        segment.suppressArp(ip);
        a.unplug();
        try (ArpResponder fabric = ArpResponder.start(segment.namespace(), NetworkSegment.BRIDGE, ip, mac(a))) {
            assertEquals(List.of(mac(a)), answers(client, ip));
            assertEquals(1, fabric.answered());
        } finally {
            a.plugIn();
        }
        assertEquals(List.of(), answers(client, ip), "no other host receives the broadcast");
        segment.heal();
        assertEquals(List.of(mac(a)), answers(client, ip));
    }

    @Test
    void multicastReachesListenersOnlyBehindAQuerier() throws InterruptedException {
        segment.startMulticastQuerier();
        Thread.sleep(1_500);
        // The kernel of b has joined only the multicast groups of its own addresses.
        try (PacketCapture capture = PacketCapture.on(b.port(), "icmp6 and ip6[40] = " + Ndp.SOLICITATION)) {
            assertEquals(List.of(mac(b)), answers(client, b.addresses().v6()));
            assertTrue(Await.until(TIMEOUT, () -> !capture.frames().isEmpty()));
            capture.clear();
            answers(client, "2001:db8:100::abcd");
            assertEquals(List.of(), capture.frames(frame -> frame.source().equals(client.mac())));
        } finally {
            // With a querier, the bridge would learn a group that another test joins only after that test's first
            // request.
            segment.stopMulticastQuerier();
        }
    }

    @Test
    void oneWayLossDropsItsShareOfReplies() throws InterruptedException {
        segment.loseOneWay(b, client.host(), 30);
        try (ResolutionProbe probe = ResolutionProbe.start(client, b.addresses().v4(), Duration.ofMillis(1))) {
            Thread.sleep(600);
            ResolutionReport report = probe.report();
            double lost = report.unanswered() / (double) report.sent();
            assertTrue(report.sent() > 100 && lost > 0.15 && lost < 0.5, report::toString);
        }
    }

    @Test
    void anAdditionalSegmentIsIsolated() {
        NetworkSegment office = NetworkSegment.createAdditional(run, "office");
        ClientHost desk = new ClientHost(office.addClient("desk", 2), run);
        SegmentPort port = office.addInterface(a, "eth1", AddressPlan.node(0, 1));
        assertEquals(
                List.of(MacAddress.parse(port.addresses().mac())),
                answers(desk, port.addresses().v4()));
        assertEquals(List.of(), answers(desk, b.addresses().v4()));
        office.removeInterface(a, port);
        assertEquals(1, a.ports().size());
        assertEquals(List.of(), answers(desk, port.addresses().v4()));
    }

    @Test
    void everyFormOfAClaimReachesANode() {
        int forms = 0;
        try (PacketCapture capture =
                PacketCapture.on(a.port(), "ether src " + otherHost.mac() + " and (arp or icmp6)")) {
            for (String ip : List.of("192.0.2.9", "2001:db8:100::9")) {
                for (ClaimForm form : ClaimForm.of(IpAddress.parse(ip))) {
                    otherHost.inject(form.frame(otherHost.mac(), IpAddress.parse(ip), mac(a)));
                    forms++;
                }
            }
            int wanted = forms;
            assertEquals(9, wanted);
            assertTrue(
                    Await.until(TIMEOUT, () -> claims(capture) == wanted),
                    () -> capture.frames().toString());
        }
    }

    private static long claims(PacketCapture capture) {
        return capture
                .frames(frame ->
                        frame.arp().isPresent() || Ndp.of(frame.bytes()).isPresent())
                .stream()
                .map(frame -> frame.arp()
                        .map(arp -> arp.senderIp().toString())
                        .orElseGet(() ->
                                Ndp.of(frame.bytes()).orElseThrow().target().toString()))
                .filter(Set.of("192.0.2.9", "2001:db8:100::9")::contains)
                .count();
    }

    @Test
    void aReflectorRepeatsAHostsBroadcastOnce() {
        try (Reflector loop = Reflector.start(otherHost, client.mac(), "arp");
                PacketCapture capture = PacketCapture.on(a.port(), "arp and ether src " + client.mac())) {
            client.inject(client.arpRequest(IpAddress.parse("192.0.2.9")));
            assertTrue(
                    Await.until(TIMEOUT, () -> capture.frames().size() == 2),
                    () -> capture.frames().toString());
            assertEquals(1, loop.reflected());
        }
        assertFalse(answers(client, a.addresses().v4()).isEmpty());
    }
}
