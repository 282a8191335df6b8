package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.Host;
import dev.metallbj.lab.network.NetworkSegment;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ArpResponder;
import dev.metallbj.lab.probe.ArpStorm;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks that exactly one node announces an IP even when gossip is wrong about the members (behaviour 7). A client uses
 * a dual-stack Service on three nodes throughout, and resolves its IPs every 5 ms. Each test restores the cluster.
 */
@NeedsLab
@Alone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SplitBrainIT {
    private static final String V4 = "192.0.2.53";
    private static final String V6 = "2001:db8:100::53";
    private static final int IN_A_ROW = 20;
    private static final int STORM_REQUESTS_PER_MILLI = 50;

    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(5);
    /** The time until one announcer remains after a partition. */
    private static final Duration CONVERGENCE_LIMIT = Duration.ofSeconds(2);

    private static final String MANIFEST = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: both, namespace: metallb-system}
            spec: {addresses: [192.0.2.0/24, "2001:db8:100::/64"]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: both, namespace: metallb-system}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: dns, annotations: {metallb.io/loadBalancerIPs: "192.0.2.53,2001:db8:100::53"}}
            spec:
              type: LoadBalancer
              ipFamilyPolicy: RequireDualStack
              ipFamilies: [IPv4, IPv6]
              ports: [{name: dns, port: 53, protocol: UDP}]
            """;

    private ProductFixture product;
    private List<LabNode> nodes;
    private LabNode owner;
    private LabNode successor;
    private NetworkSegment segment;
    private UdpProbe udp4;
    private UdpProbe udp6;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(3));
        nodes = product.lab().nodes();
        segment = product.lab().segment();
        product.lab().apiServer().manifests().applyText(MANIFEST, "default", Map.of());
        Await.until(TIMEOUT, () -> product.addresses("default", "dns").size() == 2);
        assertEquals(
                List.of(V4, V6), product.addresses("default", "dns"), () -> ProductFixture.log(product.controller()));
        product.serveEverywhere("default", "dns");
        owner = product.awaitAnnouncer(V4, nodes);
        successor = ProductFixture.electionWinner(
                V4, nodes.stream().filter(node -> !node.equals(owner)).toList());
        product.awaitMembers(3);
        udp4 = UdpProbe.start(product.lab().client(), V4, 53);
        udp6 = UdpProbe.start(product.lab().client(), V6, 53);
        awaitAnswers(owner);
    }

    @AfterAll
    void stop() {
        if (udp6 != null) {
            udp4.close();
            udp6.close();
        }
        if (product != null) {
            product.close();
        }
    }

    @AfterEach
    void restore() {
        segment.heal();
        product.awaitMembers(3);
        product.moveIpTo(V4, owner);
        awaitAnswers(owner);
    }

    private void awaitAnswers(LabNode node) {
        for (UdpProbe udp : List.of(udp4, udp6)) {
            assertTrue(
                    udp.awaitResponses(node.name(), System.nanoTime(), IN_A_ROW, TIMEOUT),
                    () -> "not answered by " + node + " but by " + udp.report().owners() + "; "
                            + ProductFixture.log(product.speaker(node)));
        }
    }

    private static UdpReport since(UdpProbe udp, long begin) {
        return udp.settledReport().between(begin, System.nanoTime());
    }

    private void assertNothingLost(long begin) {
        assertEquals(0, since(udp4, begin).lost(), () -> since(udp4, begin).toString());
        assertEquals(0, since(udp6, begin).lost(), () -> since(udp6, begin).toString());
    }

    private void assertShortOutage(long fault) {
        for (UdpProbe udp : List.of(udp4, udp6)) {
            UdpReport report = since(udp, fault);
            report.longestOutage()
                    .ifPresent(outage -> assertTrue(outage.duration().compareTo(FAILOVER_LIMIT) < 0, report::toString));
        }
    }

    private Set<MacAddress> macOf(LabNode node) {
        return Set.of(ProductFixture.mac(node, "eth0"));
    }

    private void assertOnlyAnnouncer(ResolutionReport report, LabNode node) {
        assertTrue(report.sent() > 0 && report.unanswered() < report.sent(), report::toString);
        assertEquals(macOf(node), report.replyMacs(), report::toString);
        assertEquals(0, report.duplicates().count(), report::toString);
    }

    /** No other node may reply while the owner does, and one must take over as soon as the owner stops. */
    @Test
    @Order(1)
    void anOwnerWithoutGossipKeepsItsIpUntilItStopsReplying() throws InterruptedException {
        long begin = System.nanoTime();
        try (ResolutionProbe arp = ResolutionProbe.start(product.lab().client(), V4);
                ResolutionProbe ndp = ResolutionProbe.start(product.lab().client(), V6)) {
            segment.blockBetweenNodes(owner.host(), GossipSetup.PORT);
            product.awaitEvent("default", "dns", "SplitBrainAvoided: ");
            Thread.sleep(5_000);
            assertOnlyAnnouncer(arp.report(), owner);
            assertOnlyAnnouncer(ndp.report(), owner);
            assertNothingLost(begin);
            assertEquals(
                    1,
                    product.events("default", "dns").stream()
                            .filter(event -> event.startsWith("SplitBrainAvoided"))
                            .count(),
                    () -> product.events("default", "dns").toString());
        }
        assertTakenOver();
    }

    @Test
    @Order(2)
    void aPartitionHasOneAnnouncerPerSideAndOneAfterItHeals() throws InterruptedException {
        segment.cutFromNodes(owner.host());
        Await.until(TIMEOUT, () -> product.replyingNodes(V4).equals(Set.of(owner, successor)));
        try (ResolutionProbe arp = ResolutionProbe.start(product.lab().client(), V4)) {
            Thread.sleep(500);
            ResolutionReport report = arp.report();
            assertEquals(
                    Set.of(ProductFixture.mac(owner, "eth0"), ProductFixture.mac(successor, "eth0")),
                    report.replyMacs(),
                    report::toString);
        }
        segment.heal();
        long healed = System.nanoTime();
        try (ResolutionProbe arp = ResolutionProbe.start(product.lab().client(), V4);
                ResolutionProbe ndp = ResolutionProbe.start(product.lab().client(), V6)) {
            Thread.sleep(CONVERGENCE_LIMIT.toMillis() + 700);
            long later = healed + CONVERGENCE_LIMIT.toNanos();
            // Both nodes announced the IP during the partition, and either may keep it (behaviour 5.9).
            LabNode keeper = product.replyingNodes(V4).contains(successor) ? successor : owner;
            assertOnlyAnnouncer(arp.report().between(later, System.nanoTime()), keeper);
            assertOnlyAnnouncer(ndp.report().between(later, System.nanoTime()), keeper);
        }
    }

    /**
     * Most frames from the owner to the other nodes are lost, including its replies to probes. It receives normally.
     */
    @Test
    @Order(3)
    void oneWayLossCausesNoLastingDuplicate() throws InterruptedException {
        for (LabNode node : nodes) {
            if (!node.equals(owner)) {
                segment.loseOneWay(owner.host(), node.host(), 60);
            }
        }
        long begin = System.nanoTime();
        try (ResolutionProbe arp = ResolutionProbe.start(product.lab().client(), V4)) {
            Thread.sleep(4_000);
            ResolutionReport report = arp.report();
            assertTrue(report.unanswered() * 100 <= report.sent() * 2, report::toString);
            // Each false takeover is undone quickly.
            assertTrue(report.duplicates().count() * 4 <= report.sent(), report::toString);
        }
        assertTrue(
                since(udp4, begin).lost() * 100 <= since(udp4, begin).sent() * 2,
                () -> since(udp4, begin).toString());
    }

    /** An EVPN fabric replies to broadcast requests for a dead host, but not to unicast requests. */
    @Test
    @Order(4)
    @Tag("slow")
    void arpSuppressionDoesNotPreventFailover() {
        MacAddress dead = ProductFixture.mac(owner, "eth0");
        segment.suppressArp(V4);
        try (ArpResponder fabric = ArpResponder.start(segment.namespace(), NetworkSegment.BRIDGE, V4, dead)) {
            assertEquals(List.of(dead), product.replyMacs(V4), "the fabric answers");
            assertTrue(fabric.answered() > 0);
            assertTakenOver();
        }
    }

    /** A proxy ARP router replies with its own MAC to both broadcast and unicast requests. */
    @Test
    @Order(5)
    @Tag("slow")
    void proxyArpDoesNotPreventFailover() {
        Host router = product.lab().addClient("router", 7).host();
        router.proxyArp("192.0.2.0/24");
        Await.until(
                TIMEOUT,
                () -> product.replyMacs(V4)
                        .contains(MacAddress.parse(router.addresses().mac())));
        try {
            assertTrue(
                    product.replyMacs(V4)
                            .contains(MacAddress.parse(router.addresses().mac())),
                    "the router answers too");
            owner.host().unplug();
            assertTrue(
                    Await.until(FAILOVER_LIMIT, () -> product.replyMacs(V4).containsAll(macOf(successor))),
                    () -> ProductFixture.log(product.speaker(successor)));
        } finally {
            router.unplug();
            owner.host().plugIn();
        }
    }

    /** With kube-proxy in IPVS mode and without strictARP, the kernels of other nodes reply too. */
    @Test
    @Order(6)
    @Tag("slow")
    void aThirdNodesKernelRepliesDoNotPreventFailover() {
        LabNode other = nodes.stream()
                .filter(node -> !node.equals(owner) && !node.equals(successor))
                .findFirst()
                .orElseThrow();
        other.host().namespace().sysctl("ipv4/conf/all/arp_ignore", "0");
        try {
            assertTrue(product.replyMacs(V4).containsAll(macOf(other)), "its kernel answers");
            assertTakenOver();
            product.awaitEvent("default", "dns", "DuplicateAnswer: ");
        } finally {
            other.host().namespace().sysctl("ipv4/conf/all/arp_ignore", "1");
        }
    }

    /** A proxy could send the same replies, so they do not prove that the node works. */
    @Test
    @Order(7)
    @Tag("slow")
    void aKernelsRepliesDoNotKeepIpsOnANodeWithoutASpeaker() {
        segment.enableArpInspection(); // otherwise a stand-in would keep the IPs on the node
        owner.host().namespace().sysctl("ipv4/conf/all/arp_ignore", "0");
        try {
            long begin = System.nanoTime();
            product.speaker(owner).kill();
            assertTrue(
                    Await.until(
                            TIMEOUT,
                            () -> product.replyingNodes(V4).equals(Set.of(owner, successor))
                                    && product.replyingNodes(V6).equals(Set.of(successor))),
                    () -> ProductFixture.log(product.speaker(successor)));
            assertNothingLost(begin);
        } finally {
            owner.host().namespace().sysctl("ipv4/conf/all/arp_ignore", "1");
            product.startSpeaker(owner).awaitReady(TIMEOUT);
        }
    }

    /** Half of the requests are for an announced IP. */
    @Test
    @Order(8)
    void anArpStormMovesNoIp() throws InterruptedException {
        int before = failovers();
        try (ArpStorm storm = ArpStorm.start(
                product.lab().addClient("noisy", 9),
                List.of(
                        new ArpStorm.Part(List.of(V4), STORM_REQUESTS_PER_MILLI / 2),
                        new ArpStorm.Part(List.of("192.0.2.99", "203.0.113.1"), STORM_REQUESTS_PER_MILLI / 2)))) {
            long begin = System.nanoTime();
            Thread.sleep(2_000);
            double perMilli = storm.sent() * 1e6 / (System.nanoTime() - begin);
            System.out.printf("a storm of %.0f requests a millisecond%n", perMilli);
            assertTrue(perMilli > STORM_REQUESTS_PER_MILLI / 5.0, perMilli + " requests a millisecond");
        }
        assertEquals(before, failovers(), () -> ProductFixture.log(product.speaker(successor)));
        assertTrue(product.speakers().stream().allMatch(ComponentProcess::isHealthy));
        assertEquals(macOf(owner), Set.copyOf(product.replyMacs(V4)));
    }

    private int failovers() {
        return (int) product.speakers().stream()
                .flatMap(speaker -> speaker.log().stream())
                .filter(line -> line.event().equals("failover"))
                .count();
    }

    private void assertTakenOver() {
        long fault = System.nanoTime();
        owner.host().unplug();
        try {
            awaitAnswers(successor);
            assertShortOutage(fault);
        } finally {
            owner.host().plugIn();
        }
    }
}
