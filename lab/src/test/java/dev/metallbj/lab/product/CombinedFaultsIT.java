package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static dev.metallbj.lab.product.TwoNetworkCluster.Network.INTERNAL;
import static dev.metallbj.lab.product.TwoNetworkCluster.Network.PUBLIC;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.product.TwoNetworkCluster.Network;
import dev.metallbj.lab.product.TwoNetworkCluster.Observation;
import dev.metallbj.lab.product.TwoNetworkCluster.ServiceIp;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks from clients that each IP stays available, has one announcer and does not move needlessly when faults overlap
 * or affect only one of two networks. Every check covers IPv4 and IPv6.
 *
 * <p>The tests share one cluster, which is reset before each of them. Each can run alone; their order only saves time.
 */
@NeedsLab
@Alone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CombinedFaultsIT {
    /** The documented time to move an IP off a broken path, or to end a duplicate announcement. */
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(3);

    /** Long enough for every owner to be probed, and for a wrong move to start. */
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(2);

    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    /** A new leader does not change home nodes during this time. */
    private static final Duration CONTROLLER_GRACE_PERIOD = Duration.ofSeconds(30);

    private static final Duration CONFLICT_PROBES_TIMEOUT = Duration.ofSeconds(60);

    /** Half of the rate at which switches with ARP inspection shut a port down by default. */
    private static final double ARP_RATE_LIMIT = 7.5;

    @AutoClose
    private TwoNetworkCluster cluster;

    private ProductFixture product;
    private Lab lab;
    private long startedAt;

    private LabNode faulty;
    private List<LabNode> healthy;
    private List<ServiceIp> faultyIps;
    private List<ServiceIp> healthyIps;
    private List<ServiceIp> faultyPublicIps;

    @BeforeAll
    void start() {
        cluster = TwoNetworkCluster.start();
        startedAt = System.nanoTime();
        product = cluster.product();
        lab = product.lab();
        faulty = lab.nodes().getFirst();
        healthy = lab.nodes().stream().filter(node -> !node.equals(faulty)).toList();
        faultyIps = cluster.ips(ip -> ip.home().equals(faulty));
        healthyIps = cluster.ips(ip -> !faultyIps.contains(ip));
        faultyPublicIps = cluster.ips(ip -> faultyIps.contains(ip) && ip.network() == PUBLIC);
    }

    @BeforeEach
    void reset() {
        cluster.reset();
    }

    @Test
    @Order(1)
    void aCordonLeavesNoIpUnannouncedWhileTheSuccessorHasNoApiServer() {
        LabNode successor =
                ProductFixture.electionWinner(faultyIps.getFirst().address().toString(), healthy);
        lab.segment().cutFromControlPlane(successor.host());
        faulty.setUnschedulable(true);

        cluster.assertHolds(
                "every IP is served, and only those of the cordoned node move",
                cluster.ips(),
                Duration.ofSeconds(4),
                seen -> faultyIps.contains(seen.ip()) ? seen.isServed() : seen.isAtHome());

        cluster.heal();
        cluster.await("the IPs leave the cordoned node", faultyIps, TIMEOUT, Observation::hasMoved);
    }

    @Test
    @Order(2)
    void aShortSwitchOutageMovesNoIp() {
        for (Network network : Network.values()) {
            cluster.segment(network).dropAllFrames();
        }
        Await.pause(Duration.ofSeconds(2));
        cluster.heal();

        cluster.await("every IP is back at its home", cluster.ips(), RECOVERY_LIMIT, Observation::isAtHome);
        assertStayHome(cluster.ips());
    }

    @Test
    @Order(3)
    void aFailureOfTheWholePublicSegmentMovesNoIp() {
        cluster.segment(PUBLIC).dropAllFrames();
        cluster.assertHolds(
                "the other network is not affected",
                cluster.ips(ip -> ip.network() == INTERNAL),
                RECOVERY_LIMIT.plusSeconds(1),
                Observation::isAtHome);
        cluster.heal();

        cluster.awaitHomeWithoutMoves(cluster.ips(ip -> ip.network() == PUBLIC), RECOVERY_LIMIT);
        assertStayHome(cluster.ips());
    }

    @Test
    @Order(4)
    void ipsLeaveAnInterfaceThatHasCarrierButPassesNothing() {
        // Silence counts only from an owner that has replied to a probe before.
        assertStayHome(cluster.ips());
        faulty.host().port(PUBLIC.interfaceName).dropFrames();

        cluster.await("the IPs leave the dead path", faultyPublicIps, RECOVERY_LIMIT, Observation::hasMoved);
        assertTrue(
                Await.until(
                        TIMEOUT,
                        () -> warnings(faulty, "InterfaceUnreachable").stream()
                                .anyMatch(message -> message.contains(PUBLIC.interfaceName))),
                () -> "no InterfaceUnreachable Event names the interface; "
                        + ProductFixture.log(product.speaker(faulty)));

        cluster.moveHome(faultyPublicIps);
        cluster.assertHolds(
                "no IP returns to the dead path, and no other IP moves",
                cluster.ips(),
                RECOVERY_LIMIT,
                seen -> faultyPublicIps.contains(seen.ip()) ? seen.hasMoved() : seen.isAtHome());

        cluster.heal();
        cluster.moveHome(faultyPublicIps);
        cluster.await("the IPs can return to the repaired path", faultyPublicIps, TIMEOUT, Observation::isAtHome);
    }

    @Test
    @Order(4)
    void aFlappingCableMovesTheIpsOnce() {
        SegmentPort port = faulty.host().port(PUBLIC.interfaceName);
        port.unplug();
        cluster.await("the IPs leave the unplugged interface", faultyPublicIps, RECOVERY_LIMIT, Observation::hasMoved);
        Map<ServiceIp, LabNode> successors = cluster.observe(faultyPublicIps).stream()
                .collect(Collectors.toMap(Observation::ip, seen -> seen.server().orElseThrow()));

        for (Runnable change : List.<Runnable>of(port::plugIn, port::unplug, port::plugIn)) {
            change.run();
            cluster.assertHolds(
                    "the IPs stay on the nodes that took them over",
                    cluster.ips(),
                    WATCH_PERIOD,
                    seen -> seen.isServedBy(
                            successors.getOrDefault(seen.ip(), seen.ip().home())));
        }
    }

    @Test
    @Order(5)
    void aStandInEndsWhenTheNodeBecomesNotReady() {
        product.speaker(faulty).kill();
        assertStayHome(faultyIps);
        for (Network network : Network.values()) {
            cluster.segment(network).blockUdp(faulty.host(), TwoNetworkCluster.SERVICE_PORT);
        }
        faulty.setCondition("Ready", "Unknown");

        cluster.await("the IPs leave the NotReady node", faultyIps, RECOVERY_LIMIT, Observation::hasMoved);
        cluster.awaitHomeWithoutMoves(healthyIps, RECOVERY_LIMIT);
    }

    @Test
    @Order(6)
    void aStandInEndsOnlyOnTheInterfaceThatFails() {
        product.speaker(faulty).kill();
        assertStayHome(faultyIps);
        faulty.host().port(PUBLIC.interfaceName).unplug();

        cluster.await("the IPs leave the unplugged interface", faultyPublicIps, RECOVERY_LIMIT, Observation::hasMoved);
        assertStayHome(cluster.ips(ip -> !faultyPublicIps.contains(ip)));
    }

    @Test
    @Order(7)
    void ipsFailOverWhileTheGossipNetworkIsDown() {
        List<ServiceIp> publicIps = cluster.ips(ip -> ip.network() == PUBLIC);
        lab.nodes().forEach(node -> node.host().port(INTERNAL.interfaceName).unplug());
        assertStayHome(publicIps);
        faulty.host().unplug();
        product.speaker(faulty).kill();

        cluster.await("the IPs leave the dead node", faultyPublicIps, RECOVERY_LIMIT, Observation::hasMoved);
        cluster.assertHolds(
                "every IP has one announcer, and only those of the dead node have moved",
                publicIps,
                WATCH_PERIOD,
                seen -> faultyIps.contains(seen.ip()) ? seen.hasMoved() : seen.isAtHome());
    }

    @Test
    @Order(7)
    @Tag("slow")
    void ipsLeaveANodeThatHasLostTheClusterNetwork() {
        faulty.host().port(INTERNAL.interfaceName).unplug();
        assertStayHome(faultyPublicIps);

        faulty.setCondition("Ready", "Unknown");

        cluster.await("the IPs leave the node", faultyPublicIps, RECOVERY_LIMIT.plusSeconds(7), Observation::hasMoved);
        cluster.assertHolds("they have one announcer", faultyPublicIps, WATCH_PERIOD, Observation::hasMoved);
        assertStayHome(healthyIps);
    }

    @Test
    @Order(8)
    void oneOfTwoOwnersWithdrawsWhileGossipIsBlocked() {
        lab.segment().block(faulty.host(), GossipSetup.PORT);
        assertStayHome(cluster.ips());
        isolateFaultyNode(Duration.ofSeconds(7));
        faulty.host().ports().forEach(SegmentPort::passFrames);

        assertOnlyIsolatedIpsMoved(WATCH_PERIOD);
    }

    @Test
    @Order(9)
    @Tag("slow")
    void aNodeThatWasIsolatedTakesNoIpFromHealthyNodes() {
        // Long enough for the isolated speaker to prepare a status report, which is outdated when it arrives.
        Duration isolation = Duration.ofSeconds(16);
        Await.pause(CONTROLLER_GRACE_PERIOD.minus(isolation).minusNanos(System.nanoTime() - startedAt));
        isolateFaultyNode(isolation);
        cluster.heal();

        assertOnlyIsolatedIpsMoved(Duration.ofSeconds(5));
    }

    @Test
    @Order(10)
    @Tag("slow")
    void idleProbeTrafficIsLowAndIndependentOfTheNumberOfIps() {
        awaitEndOfConflictProbes();
        ProbeRates few = measureProbeRates();
        List<ServiceIp> added = new ArrayList<>();
        try {
            for (int number = 10; number < 46; number++) {
                added.addAll(cluster.createService("more-" + number, PUBLIC, number, faulty));
            }
            cluster.await("the new IPs are served", added, TIMEOUT, Observation::isServed);
            ProbeRates withConflictProbes = measureProbeRates();
            awaitEndOfConflictProbes();
            ProbeRates many = measureProbeRates();

            String rates = "with 4 Services " + few + ", after adding 36 " + withConflictProbes + ", then idle " + many;
            System.out.println("packets per second of the busiest node: " + rates);
            assertTrue(few.arp + few.ndp > 0, "owners are probed: " + rates);
            assertTrue(Math.max(few.arp, many.arp) <= ARP_RATE_LIMIT, rates);
            assertTrue(withConflictProbes.arp <= ARP_RATE_LIMIT, rates);
            // The margin covers the jitter of a short measurement. Ten times the IPs would exceed it by far.
            assertTrue(many.arp + many.ndp <= 1.5 * (few.arp + few.ndp) + 1, rates);
        } finally {
            added.stream().map(ServiceIp::service).distinct().forEach(cluster::deleteService);
        }
    }

    /**
     * The speakers reach the API server at different times. An early one may serve the IPs of a late one until then.
     */
    @Test
    @Order(11)
    void aColdStartCausesNoDuplicatesAndEndsWithEveryIpAtHome() {
        lab.nodes().forEach(node -> node.host().unplug());
        product.speakers().forEach(ComponentProcess::kill);
        lab.nodes().forEach(node -> node.host().plugIn());
        // The lab creates a speaker's Pod when it starts the speaker, so the API server is hidden instead of stopped.
        lab.nodes().forEach(node -> lab.segment().cutFromControlPlane(node.host()));
        for (LabNode node : lab.nodes()) {
            ComponentProcess speaker = product.startSpeaker(node);
            assertTrue(Await.until(TIMEOUT, speaker::isHealthy), () -> ProductFixture.log(speaker));
        }
        cluster.heal();

        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        cluster.assertHolds(
                "no IP has two announcers",
                cluster.ips(),
                () -> System.nanoTime() - deadline > 0
                        || product.speakers().stream().allMatch(ComponentProcess::isReady),
                seen -> seen.announcers().size() <= 1);
        cluster.await("every IP is back at its home", cluster.ips(), RECOVERY_LIMIT, Observation::isAtHome);
        assertStayHome(cluster.ips());
    }

    private void assertStayHome(List<ServiceIp> ips) {
        cluster.assertHolds("the IPs stay at their home nodes", ips, WATCH_PERIOD, Observation::isAtHome);
    }

    /** Drops all frames of the faulty node, with the carrier up. Returns after the period, with the fault in place. */
    private void isolateFaultyNode(Duration period) {
        long start = System.nanoTime();
        faulty.host().ports().forEach(SegmentPort::dropFrames);
        cluster.await("the IPs leave the isolated node", faultyIps, RECOVERY_LIMIT, Observation::hasMoved);
        cluster.assertHolds(
                "the IPs of healthy nodes stay",
                healthyIps,
                period.minusNanos(System.nanoTime() - start),
                Observation::isAtHome);
    }

    /** The isolated node's own IPs may return to it or stay where they went. */
    private void assertOnlyIsolatedIpsMoved(Duration period) {
        String expectation = "every IP has one announcer, clients reach it, and healthy nodes keep their IPs";
        cluster.await(expectation, cluster.ips(), RECOVERY_LIMIT, this::isSettledAfterIsolation);
        cluster.assertHolds(expectation, cluster.ips(), period, this::isSettledAfterIsolation);
    }

    private boolean isSettledAfterIsolation(Observation seen) {
        return faultyIps.contains(seen.ip()) ? seen.isServed() : seen.isAtHome();
    }

    private List<String> warnings(LabNode node, String reason) {
        return lab.kubernetes().v1().events().inAnyNamespace().list().getItems().stream()
                .filter(event -> "Node".equals(event.getInvolvedObject().getKind()))
                .filter(event -> node.name().equals(event.getInvolvedObject().getName()))
                .filter(event -> "Warning".equals(event.getType()) && reason.equals(event.getReason()))
                .map(event -> event.getMessage())
                .toList();
    }

    /** The highest rates at which any node sends ARP and NDP packets on the public network, per second. */
    private record ProbeRates(double arp, double ndp) {}

    /** Counts requests and replies, but not the gratuitous announcements that follow a move for a few seconds. */
    private ProbeRates measureProbeRates() {
        Duration period = Duration.ofSeconds(4);
        String solicitedNdp = "icmp6 and (ip6[40] = 135 or (ip6[40] = 136 and not ether multicast))";
        try (PacketCapture arp = PacketCapture.onBridge(cluster.segment(PUBLIC), "arp and arp[14:4] != arp[24:4]");
                PacketCapture ndp = PacketCapture.onBridge(cluster.segment(PUBLIC), solicitedNdp)) {
            Await.pause(period);
            double seconds = period.toMillis() / 1000.0;
            return new ProbeRates(mostFramesOfOneNode(arp) / seconds, mostFramesOfOneNode(ndp) / seconds);
        }
    }

    /** Each IP is probed once, at least 2 s after it is announced. Until that is done, the speakers are not idle. */
    private void awaitEndOfConflictProbes() {
        String filter = "(arp and arp[14:4] = 0) or (icmp6 and ip6[40] = 135 and ether multicast)";
        try (PacketCapture probes = PacketCapture.onBridge(cluster.segment(PUBLIC), filter)) {
            int count = Await.settled(
                    Duration.ofSeconds(3),
                    CONFLICT_PROBES_TIMEOUT,
                    () -> probes.frames().size());
            System.out.println("conflict probes before the measurement: " + count);
        }
    }

    /** Leaves out the kernels' neighbor discovery with the client, which depends on the client's earlier traffic. */
    private int mostFramesOfOneNode(PacketCapture capture) {
        return lab.nodes().stream()
                .map(node -> ProductFixture.mac(node, PUBLIC.interfaceName))
                .mapToInt(mac -> capture.frames(frame -> frame.source().equals(mac)
                                && !frame.destination().equals(cluster.publicClientMac()))
                        .size())
                .max()
                .orElseThrow();
    }
}
