package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.CapturedFrame;
import dev.metallbj.lab.probe.Ndp;
import dev.metallbj.lab.probe.OwnershipPeriod;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.lab.process.Cgroup;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks that an IP stays on a live node whose speaker is down, because another speaker stands in for it (behaviour
 * 6.9). Clients use a dual-stack Service on three nodes throughout. Each test except the last restores the cluster.
 */
@NeedsLab
@Alone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StandInIT {
    private static final String V4 = "192.0.2.53";
    private static final String V6 = "2001:db8:100::53";

    /** Six times the failover time on an idle machine ({@code make bench ONLY=failover-repeated}). */
    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(2);

    /** How long the IPs may stay on a node without evidence that its speaker is coming back. */
    private static final Duration EVIDENCE_LIMIT = Duration.ofSeconds(5);

    /** The kubelet renews its Lease after a quarter of the Lease's duration, which is 40 s by default. */
    private static final Duration LEASE_RENEW_INTERVAL = Duration.ofSeconds(2);

    /** How long a speaker may need to notice that the switch has started to drop its stand-in replies. */
    private static final Duration SPOOF_CHECK_TIME = Duration.ofMillis(600);

    /** The time between the old and the new Pod in a rolling update. */
    private static final Duration POD_RESTART_DELAY = Duration.ofSeconds(2);

    /** A rolling update replaces the next Pod only after the kubelet's next readiness probe. */
    private static final Duration READINESS_PROBE_PERIOD = Duration.ofSeconds(1);

    /** The time in which a speaker starts on a busy machine. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private static final String ARP_AND_NDP = "arp or icmp6";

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
    private Lab lab;
    private final List<LabNode> nodes = new ArrayList<>();
    private LabNode owner;
    private ServiceClients clients;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(3));
        lab = product.lab();
        nodes.addAll(lab.nodes());
        lab.apiServer().manifests().applyText(MANIFEST, "default", Map.of());
        product.serveEverywhere("default", "dns");
        product.awaitMembers(3);
        assertTrue(
                Await.until(
                        TIMEOUT,
                        () -> product.replyingNodes(V4).size() == 1
                                && product.replyingNodes(V6).equals(product.replyingNodes(V4))),
                () -> ProductFixture.log(product.controller()));
        owner = product.replyingNodes(V4).iterator().next();
        clients = new ServiceClients(lab, List.of(V4, V6), 53);
    }

    @AfterAll
    void stop() {
        if (clients != null) {
            clients.close();
        }
        if (product != null) {
            product.close();
        }
    }

    @BeforeEach
    void awaitHome() {
        product.awaitMembers(nodes.size());
        if (!product.replyingNodes(V4).equals(Set.of(owner))) {
            ServiceHome.set(lab.kubernetes(), "default", "dns", owner);
        }
        for (String ip : List.of(V4, V6)) {
            ProductFixture.awaitReplies(
                    Set.of(owner), () -> product.replyingNodes(ip), () -> ProductFixture.log(product.speaker(owner)));
        }
        assertTrue(Await.until(TIMEOUT, () -> !isStoodInFor()), () -> log("a speaker still stands in for " + owner));
    }

    @AfterEach
    void heal() {
        lab.segment().heal();
        owner.host().plugIn();
        owner.setKubeletRunning(true);
        for (LabNode node : nodes) {
            if (!product.speaker(node).process().isAlive()) {
                product.startSpeaker(node).awaitReady(START_TIMEOUT);
            }
        }
    }

    @Test
    @Order(1)
    void replacingASpeakerLosesNoTraffic() {
        long begin = System.nanoTime();
        replaceSpeaker(owner);
        ServiceClients.Results results = clients.since(begin);
        results.assertNothingMoved(owner);
        results.assertAllAnswered();
    }

    /** Replaces a speaker as a rolling update does. */
    private void replaceSpeaker(LabNode node) {
        node.terminateSpeakerPod(lab.namespace());
        assertEquals(0, product.speaker(node).stop());
        Await.pause(POD_RESTART_DELAY);
        product.startSpeaker(node).awaitReady(START_TIMEOUT);
        Await.pause(READINESS_PROBE_PERIOD);
    }

    @Test
    @Order(2)
    void aCrashedSpeakerIsStoodInForUntilItIsBack() {
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitStandIn();
        assertReportedAnnouncer(owner);
        clients.awaitNeighborsResolvedAgain(begin, TIMEOUT);
        assertReportedAnnouncer(owner);
        product.startSpeaker(owner).awaitReady(START_TIMEOUT);
        ServiceClients.Results results = clients.since(begin);
        System.out.println("speaker killed: " + results);
        results.assertNothingMoved(owner);
        results.assertSilentAtMost(FAILOVER_LIMIT);
        assertReportedAnnouncer(owner);
    }

    /** Statuses and metrics must name the node that forwards the traffic, not the stand-in. */
    private void assertReportedAnnouncer(LabNode node) {
        Set<String> one = Set.of(node.name());
        Await.until(TIMEOUT, () -> inStatuses().equals(one) && inMetrics().equals(one));
        assertEquals(one, inStatuses(), "ServiceL2Status");
        assertEquals(one, inMetrics(), "metallb_speaker_announced");
    }

    private Set<String> inStatuses() {
        return lab.kubernetes().resources(ServiceL2Status.class).inNamespace(lab.namespace()).list().getItems().stream()
                .flatMap(object -> Stream.ofNullable(object.getStatus()))
                .map(ServiceL2Status.Status::node)
                .collect(Collectors.toSet());
    }

    private Set<String> inMetrics() {
        return nodes.stream()
                .map(product::speaker)
                .filter(speaker -> speaker.process().isAlive())
                .flatMap(speaker -> speaker.metrics().series().keySet().stream())
                .filter(series -> series.startsWith("metallb_speaker_announced{ip=\"" + V4 + "\""))
                .map(series -> series.replaceAll(".*node=\"([^\"]*)\".*", "$1"))
                .collect(Collectors.toSet());
    }

    @Test
    @Order(3)
    void aPowerFailureDuringAStandInCausesAFailover() {
        product.speaker(owner).kill();
        awaitStandIn();
        long begin = System.nanoTime();
        owner.host().unplug();
        awaitMoved();
        ServiceClients.Results results = clients.since(begin);
        System.out.println("power failure during a stand-in: " + results);
        results.assertSilentAtMost(FAILOVER_LIMIT);
        results.assertOutageBelow(FAILOVER_LIMIT);
    }

    @Test
    @Order(4)
    @Tag("slow")
    void anotherSpeakerReplacesAStandInThatDies() {
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        LabNode first = awaitStandIn();
        product.speaker(first).kill();
        assertNotEquals(first, awaitStandIn());
        ServiceClients.Results results = clients.since(begin);
        System.out.println("speaker killed, then its stand-in: " + results);
        results.assertNothingMoved(owner);
        results.assertSilentAtMost(FAILOVER_LIMIT);
    }

    /** A cordon is a request to empty the node, whether or not its speaker is running. */
    @Test
    @Order(5)
    void aCordonDuringAStandInMovesTheIpWithoutLoss() {
        product.speaker(owner).kill();
        awaitStandIn();
        long begin = System.nanoTime();
        owner.setUnschedulable(true);
        try {
            awaitMoved();
            ServiceClients.Results results = clients.since(begin);
            results.assertNothingLost();
            results.assertAllAnswered();
        } finally {
            owner.setUnschedulable(false);
        }
    }

    /** The kill-all scripts of k3s and RKE2 leave the kernel running and the Node Ready. */
    @Test
    @Order(6)
    void theIpsMoveWhenNoKubeletRestartsTheSpeaker() {
        owner.setKubeletRunning(false);
        long begin = System.nanoTime();
        product.speaker(owner).kill();

        assertMovesWithin(EVIDENCE_LIMIT, begin);
        assertTrue(
                product.speakers().stream()
                        .flatMap(speaker -> speaker.log().stream())
                        .anyMatch(line -> line.text().contains("speakerNotRestarting")),
                () -> log("no speaker logged why it stopped standing in"));
    }

    /** The restart was reported, but the node may have run the only API server and stopped since. */
    @Test
    @Order(7)
    @Tag("slow")
    void theIpsMoveWhenTheApiServerFailsDuringAStandIn() {
        product.speaker(owner).kill();
        awaitStandIn();
        Await.pause(POD_RESTART_DELAY);
        nodes.forEach(node -> lab.segment().cutFromControlPlane(node.host()));

        assertMovesWithin(EVIDENCE_LIMIT, System.nanoTime());
    }

    /** The Pod's status does not change during a restart backoff, an image pull or a slow start. */
    @Test
    @Order(8)
    @Tag("slow")
    void aStandInLastsWhileTheKubeletRenewsItsLease() {
        owner.renewLease(LEASE_RENEW_INTERVAL);
        try {
            long begin = System.nanoTime();
            product.speaker(owner).kill();
            for (int i = 0; i < 4; i++) {
                Await.pause(LEASE_RENEW_INTERVAL);
                owner.renewLease(LEASE_RENEW_INTERVAL);
            }
            long lastRenewal = System.nanoTime();
            clients.since(begin).assertNothingMoved(owner);

            assertMovesWithin(EVIDENCE_LIMIT.plus(LEASE_RENEW_INTERVAL).plusSeconds(1), lastRenewal);
        } finally {
            owner.deleteLease();
        }
    }

    /** A stand-in's first requests for the Lease load classes, which must not use up the time for the evidence. */
    @Test
    @Order(9)
    @Tag("slow")
    void aStandInWithA100mCpuLimitOutlastsARestartBackoff() {
        assumeTrue(Cgroup.unavailable().isEmpty(), () -> Cgroup.unavailable().orElseThrow());
        List<LabNode> others =
                nodes.stream().filter(node -> !node.equals(owner)).toList();
        List<Cgroup> limits = new ArrayList<>();
        for (LabNode node : others) {
            product.speaker(node).stop();
            limits.add(Cgroup.create(lab.run(), node.name(), 2_000, 256L << 20));
            product.startSpeaker(node, limits.getLast());
        }
        others.forEach(node -> product.speaker(node).awaitReady(START_TIMEOUT));
        awaitHome();
        limits.forEach(group -> group.limitCpu(100));
        owner.renewLease(Duration.ofSeconds(10));
        try {
            long begin = System.nanoTime();
            product.speaker(owner).kill();
            Await.pause(Duration.ofSeconds(10));

            clients.since(begin).assertNothingMoved(owner);
        } finally {
            owner.deleteLease();
            limits.forEach(group -> group.limitCpu(2_000));
        }
    }

    /** Asserts that another node serves the clients' datagrams when the limit is reached. */
    private void assertMovesWithin(Duration limit, long begin) {
        awaitMoved();
        long deadline = begin + limit.toNanos();
        Await.pause(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())).plusMillis(200));
        for (UdpReport report : clients.since(deadline).frequent()) {
            List<String> servers =
                    report.owners().stream().map(OwnershipPeriod::owner).toList();
            assertTrue(!servers.isEmpty() && !servers.contains(owner.name()), () -> log("served by " + servers));
        }
    }

    /** The speakers do not expect this, because such frames have passed so far. The second time, they remember it. */
    @Test
    @Order(10)
    @Tag("slow")
    void theSuccessorTakesOverWhenASwitchStartsDroppingStandInReplies() {
        restartOthers(); // resets the time for which they have already stood in
        lab.segment().enableArpInspection();
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitMoved();
        ServiceClients.Results first = clients.since(begin);
        System.out.println("speaker killed behind a switch with ARP inspection: " + first);
        first.assertSilentAtMost(FAILOVER_LIMIT.plus(SPOOF_CHECK_TIME));
        first.assertNothingLost();

        product.startSpeaker(owner).awaitReady(START_TIMEOUT);
        awaitHome();
        long again = System.nanoTime();
        product.speaker(owner).kill();
        awaitMoved();
        clients.since(again).assertSilentAtMost(FAILOVER_LIMIT);
    }

    @Test
    @Order(11)
    @Tag("slow")
    void aStandInExpiresWithoutPacketLoss() {
        restartOthers("--stand-in=3s");
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitStandIn();
        awaitMoved();
        clients.since(begin).assertNothingLost();
    }

    @Test
    @Order(12)
    @Tag("slow")
    void theSuccessorTakesOverWhenStandInsAreDisabled() {
        restartOthers("--stand-in=0");
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitMoved();
        ServiceClients.Results results = clients.since(begin);
        results.assertSilentAtMost(FAILOVER_LIMIT);
        results.assertNothingLost();
    }

    /** An upgrade replaces one speaker right after the other. */
    @Test
    @Order(13)
    @Tag("slow")
    void twoNodesStandInForEachOther() {
        LabNode other =
                nodes.stream().filter(node -> !node.equals(owner)).findFirst().orElseThrow();
        for (LabNode node : List.copyOf(nodes)) {
            if (!node.equals(owner) && !node.equals(other)) {
                product.removeSpeaker(node);
                node.unregister();
                nodes.remove(node);
            }
        }
        awaitHome();
        long begin = System.nanoTime();
        replaceSpeaker(other);
        replaceSpeaker(owner);
        ServiceClients.Results upgrade = clients.since(begin);
        upgrade.assertNothingMoved(owner);
        upgrade.assertAllAnswered();
        awaitHome();
        assertStandInAfterRepeatedCrashes();
    }

    private void assertStandInAfterRepeatedCrashes() {
        long begin = System.nanoTime();
        for (int i = 0; i < 3; i++) {
            product.speaker(owner).kill();
            awaitStandIn();
            product.startSpeaker(owner).awaitReady(START_TIMEOUT);
        }
        ServiceClients.Results results = clients.since(begin);
        results.assertNothingMoved(owner);
        results.assertSilentAtMost(FAILOVER_LIMIT);
    }

    private void restartOthers(String... flags) {
        List<LabNode> others =
                nodes.stream().filter(node -> !node.equals(owner)).toList();
        others.forEach(node -> product.speaker(node).stop());
        others.forEach(node -> product.startSpeaker(node, flags));
        others.forEach(node -> product.speaker(node).awaitReady(START_TIMEOUT));
        awaitHome();
    }

    /** Waits until another speaker replies with the owner's MAC for both IPs, and returns its node. */
    private LabNode awaitStandIn() {
        try (PacketCapture wire = PacketCapture.onBridge(lab.segment(), ARP_AND_NDP)) {
            for (String ip : List.of(V4, V6)) {
                assertEquals(
                        Set.of(owner),
                        product.owners(product.awaitFirstReplies(ip)),
                        () -> log("the announcer of " + ip));
            }
            CapturedFrame answer = wire.await(this::isStandInReply, TIMEOUT)
                    .orElseThrow(() -> new AssertionError(log("no stand-in reply")));
            return lab.nodeWithMac(answer.source()).orElseThrow();
        }
    }

    /** Matches an ARP or NDP message that contains the owner's MAC but is sent from another MAC. */
    private boolean isStandInReply(CapturedFrame frame) {
        MacAddress mac = ProductFixture.mac(owner, "eth0");
        return !frame.source().equals(mac)
                && (frame.arp().filter(arp -> arp.senderMac().equals(mac)).isPresent()
                        || Ndp.of(frame.bytes())
                                .flatMap(Ndp::linkLayerAddress)
                                .filter(mac::equals)
                                .isPresent());
    }

    /** Returns whether another speaker replies with the owner's MAC, even if the owner replies too. */
    private boolean isStoodInFor() {
        try (PacketCapture wire = PacketCapture.onBridge(lab.segment(), ARP_AND_NDP)) {
            List.of(V4, V6).forEach(product::replyMacs);
            return !wire.frames(this::isStandInReply).isEmpty();
        }
    }

    /** Waits until another node announces both IPs. */
    private void awaitMoved() {
        for (String ip : List.of(V4, V6)) {
            assertTrue(
                    Await.until(
                            TIMEOUT,
                            () -> product.replyingNodes(ip).size() == 1
                                    && !product.replyingNodes(ip).contains(owner)),
                    () -> log(ip + " is still announced by " + product.replyingNodes(ip)));
        }
    }

    private String log(String what) {
        return what + "\n"
                + nodes.stream()
                        .map(node -> ProductFixture.log(product.speaker(node)))
                        .collect(Collectors.joining("\n"));
    }
}
