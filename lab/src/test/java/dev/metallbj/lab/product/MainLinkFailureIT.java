package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static dev.metallbj.lab.product.ProductFixture.mac;
import static dev.metallbj.lab.product.WebService.IP;
import static dev.metallbj.lab.product.WebService.IPV6;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.GossipSetup;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.network.AddressPlan;
import dev.metallbj.lab.network.Namespace;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fails a port of nodes that have two on the clients' switch, in a quiet cluster (behaviour 6.2, 6.6 and 7.10). */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MainLinkFailureIT {
    private static final String LOCAL_IP = "198.51.100.221";
    private static final List<String> IPS = List.of(IP, IPV6);

    /** A failover that waits until the fault counts as a split takes 5.5 s. */
    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(4);

    /** Longer than the interval between two claims. */
    private static final Duration STEADY = Duration.ofMillis(1_200);

    /** Each node has another kind of second port. */
    enum SecondPort {
        NO_ADDRESS,
        STORAGE_SUBNET,
        SAME_SUBNET
    }

    @AutoClose
    private ProductFixture product;

    private Lab lab;

    @BeforeAll
    void start() {
        lab = Lab.withSharedApiServer().interfaces("eth0", SparePort.NAME).start();
        SparePort.unconfigure(node(SecondPort.NO_ADDRESS));
        SparePort.useForStorage(node(SecondPort.STORAGE_SUBNET));
        product = ProductFixture.startIn(lab);
        WebService.create(product);
        product.awaitMembers(3);
    }

    @AfterEach
    void repair() {
        lab.segment().heal();
        lab.nodes().forEach(node -> node.host().plugIn());
        product.awaitMembers(3);
        product.resetFailoverTimes();
    }

    @ParameterizedTest
    @CsvSource({"NO_ADDRESS, false", "STORAGE_SUBNET, true", "SAME_SUBNET, false", "SAME_SUBNET, true"})
    void theIpsFailOverAndTheNodeAttractsNoClient(SecondPort secondPort, boolean keepsCarrier) throws IOException {
        LabNode failed = node(secondPort);
        announceFrom(failed);
        SegmentPort mainLink = failed.host().port("eth0");

        if (keepsCarrier) {
            mainLink.dropFrames();
        } else {
            mainLink.unplug();
        }

        assertFailoverFrom(failed);
    }

    /** Gossip then still leaves the node, but the other nodes send theirs to the main link. */
    @Test
    void withRoutesThroughTheSecondPortTheNodeKeepsOnlyTheIpThatNoOtherNodeCanServe() throws IOException {
        LabNode failed = node(SecondPort.SAME_SUBNET);
        WebService.createInOwnPool(product, "local", LOCAL_IP, "Local");
        lab.endpoints().setReady("default", "local", List.of(failed));
        announceFrom(failed);
        ProductFixture.awaitReplies(Set.of(failed), () -> product.replyingNodes(LOCAL_IP), () -> LOCAL_IP);

        try {
            routeAroundMainLink(failed, true);
            failed.host().port("eth0").unplug();

            assertFailoverFrom(failed);
            assertEquals(Set.of(failed), product.replyingNodes(LOCAL_IP));
            assertEquals(failed.name(), lab.client().http(LOCAL_IP, 80).body());

            LabNode next = node(SecondPort.STORAGE_SUBNET);
            lab.endpoints().setReady("default", "local", List.of(next));
            ProductFixture.awaitReplies(Set.of(next), () -> product.replyingNodes(LOCAL_IP), () -> LOCAL_IP);
        } finally {
            routeAroundMainLink(failed, false);
        }
    }

    @Test
    void theClientLearnsTheMainLinkWhenTheSecondCableIsPulled() throws IOException {
        LabNode owner = node(SecondPort.STORAGE_SUBNET);
        announceFrom(owner);
        MacAddress second = mac(owner, SparePort.NAME);
        Namespace client = lab.client().host().namespace();
        // A claim from the last move could correct the entry too, so this waits until the entry stays.
        assertTrue(Await.until(TIMEOUT, () -> {
            client.ip("neigh", "replace", IP, "lladdr", second.toString(), "nud", "reachable", "dev", "eth0");
            return !Await.until(STEADY, () -> !lab.client().neighbor(IP).equals(Optional.of(second)));
        }));

        owner.host().port(SparePort.NAME).unplug();

        assertTrue(Await.until(
                FAILOVER_LIMIT, () -> lab.client().neighbor(IP).equals(Optional.of(mac(owner, "eth0")))));
        assertEquals(owner.name(), lab.client().http(IP, 80).body());
    }

    /** The outage is long enough for the node to withhold its reports, which it delivers some seconds after its return. */
    @Test
    @Tag("slow")
    void aMainLinkThatReturnsIsLoggedAndIsNoBlockedGossip() throws Exception {
        LabNode failed = node(SecondPort.STORAGE_SUBNET);
        announceFrom(failed);
        long warnings = countLogEvents("splitBrainAvoided");
        long failures = countLogEvents("mainLinkFailed");

        failed.host().port("eth0").unplug();
        Thread.sleep(Duration.ofSeconds(15));
        failed.host().port("eth0").plugIn();

        assertFalse(Await.until(
                Duration.ofSeconds(20),
                () -> Plugin.runOn(lab, lab.client().host(), "doctor").out().contains("Gossip is blocked")));
        assertEquals(warnings, countLogEvents("splitBrainAvoided"));
        assertEquals(failures + 1, countLogEvents("mainLinkFailed"));
        assertEquals(failures + 1, countLogEvents("mainLinkRecovered"));
    }

    @Test
    @Tag("slow")
    void aLossOfCarrierWithinTheFailoverTimeMovesNothing() throws Exception {
        LabNode owner = node(SecondPort.NO_ADDRESS);
        restartSpeaker(owner, "--failover-time=5s");
        try {
            announceFrom(owner);
            long moves = countLogEvents("leaderChanged");

            for (int i = 0; i < 4; i++) {
                // Losses that follow each other within the failover time add up.
                Thread.sleep(Duration.ofSeconds(5));
                owner.host().unplug();
                Runnable restoreAddress = i % 2 == 0 ? () -> {} : removeAddress(owner);
                Thread.sleep(Duration.ofSeconds(2));
                owner.host().plugIn();
                Thread.sleep(Duration.ofMillis(300));
                restoreAddress.run();
                product.awaitMembers(3);
                ProductFixture.awaitReplies(Set.of(owner), () -> product.replyingNodes(IP), () -> IP);
            }

            assertEquals(moves, countLogEvents("leaderChanged"));
        } finally {
            restartSpeaker(owner);
        }
    }

    /** A driver resets an adapter that has hung. */
    @Test
    @Tag("slow")
    void aLossOfCarrierAfterTheTakeoverReturnsNoIp() throws Exception {
        LabNode owner = node(SecondPort.NO_ADDRESS);
        restartSpeaker(owner, "--failover-time=3s");
        try {
            announceFrom(owner);
            SegmentPort mainLink = owner.host().port("eth0");
            owner.host().port(SparePort.NAME).unplug();

            mainLink.dropFrames();
            assertTrue(Await.until(TIMEOUT, () -> isClientRedirectedFrom(owner)));
            mainLink.unplug();
            mainLink.passFrames();
            Thread.sleep(Duration.ofSeconds(1));
            mainLink.plugIn();
            product.awaitMembers(3);

            assertFalse(
                    Await.until(
                            Duration.ofSeconds(3),
                            () -> product.replyingNodes(IP).contains(owner)),
                    () -> ProductFixture.log(product.speaker(owner)));
        } finally {
            owner.host().plugIn();
            restartSpeaker(owner);
        }
    }

    @Test
    void blockedGossipMovesNothing() throws IOException {
        LabNode owner = node(SecondPort.STORAGE_SUBNET);
        announceFrom(owner);

        lab.segment().blockBetweenNodes(owner.host(), GossipSetup.PORT);

        assertTrue(Await.until(TIMEOUT, () -> product.speaker(owner).members("alive") == 1));
        assertFalse(
                Await.until(
                        Duration.ofSeconds(3), () -> !product.replyingNodes(IP).equals(Set.of(owner))),
                () -> ProductFixture.log(product.speaker(owner)));
    }

    private void assertFailoverFrom(LabNode failed) throws IOException {
        assertTrue(
                Await.stable(STEADY, FAILOVER_LIMIT.plus(STEADY), () -> isClientRedirectedFrom(failed)),
                () -> ProductFixture.log(product.speaker(failed)));
        LabNode successor = cachedNode(IP).orElseThrow();
        for (String ip : IPS) {
            assertEquals(Set.of(successor), product.replyingNodes(ip), ip);
            assertEquals(successor.name(), lab.client().http(ip, 80).body());
        }
        for (int i = 0; i < 12; i++) {
            lab.client().flushNeighbors();
            assertEquals(successor.name(), lab.client().http(IP, 80).body());
        }
    }

    /** Applies the usual settings for two ports in one subnet, with which the node avoids a port without carrier. */
    private static void routeAroundMainLink(LabNode node, boolean isOn) {
        Namespace namespace = node.host().namespace();
        String address = node.host().port(SparePort.NAME).addresses().v4() + "/24";
        namespace.ip("addr", isOn ? "add" : "del", address, "dev", SparePort.NAME);
        namespace.sysctl("ipv4/conf/eth0/ignore_routes_with_linkdown", isOn ? "1" : "0");
    }

    /** Removes the main link's IPv4 address and routes, as a DHCP client does, until the returned action runs. */
    private static Runnable removeAddress(LabNode node) {
        Namespace namespace = node.host().namespace();
        String address = node.host().addresses().v4() + "/24";
        namespace.ip("addr", "del", address, "dev", "eth0");
        return () -> {
            namespace.ip("addr", "add", address, "dev", "eth0");
            AddressPlan.POOL_PREFIXES.forEach(prefix -> namespace.ip("route", "replace", prefix, "dev", "eth0"));
        };
    }

    private void restartSpeaker(LabNode node, String... flags) {
        product.speaker(node).stop();
        product.startSpeaker(node, flags).awaitReady(Duration.ofSeconds(60));
        product.awaitMembers(3);
    }

    private long countLogEvents(String event) {
        return product.speakers().stream()
                .flatMap(speaker -> speaker.log().stream())
                .filter(line -> line.event().equals(event))
                .count();
    }

    private LabNode node(SecondPort secondPort) {
        return lab.node(
                switch (secondPort) {
                    case NO_ADDRESS -> "node-a";
                    case STORAGE_SUBNET -> "node-b";
                    case SAME_SUBNET -> "node-c";
                });
    }

    /** Also fills the client's cache. */
    private void announceFrom(LabNode node) throws IOException {
        product.setHome("default", "web", node);
        for (String ip : IPS) {
            ProductFixture.awaitReplies(Set.of(node), () -> product.replyingNodes(ip), () -> ip);
        }
        lab.client().flushNeighbors();
        for (String ip : IPS) {
            assertEquals(node.name(), lab.client().http(ip, 80).body());
        }
    }

    private boolean isClientRedirectedFrom(LabNode node) {
        return IPS.stream()
                .allMatch(ip ->
                        cachedNode(ip).filter(other -> !other.equals(node)).isPresent());
    }

    private Optional<LabNode> cachedNode(String ip) {
        return lab.client().neighbor(ip).flatMap(lab::nodeWithMac);
    }
}
