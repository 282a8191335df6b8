package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.Product.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.Node;
import dev.metallbj.lab.node.ServiceHome;
import dev.metallbj.lab.probe.Frame;
import dev.metallbj.lab.probe.Ndp;
import dev.metallbj.lab.probe.Wire;
import dev.metallbj.lab.run.Await;
import dev.metallbj.speaker.packet.MacAddress;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * An address moves only when its node goes (behaviour 6.9): while the node lives and its speaker does not, another speaker answers in its name. A dual-stack
 * Service on three nodes, used by clients all the time. Each test leaves the cluster as it found it, but for the last one.
 */
@NeedsLab
@Alone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class StandInIT {
    private static final String V4 = "192.0.2.53";
    private static final String V6 = "2001:db8:100::53";

    /** Six times what it takes on a machine that does nothing else ({@code make bench ONLY=failover}). */
    private static final Duration FAILOVER = Duration.ofSeconds(2);

    /** So long a speaker may try in vain to answer in another's name, where that was possible before. */
    private static final Duration IN_VAIN = Duration.ofMillis(600);

    /** Between two Pods of a rolling update. */
    private static final Duration BETWEEN_PODS = Duration.ofSeconds(2);

    /** A kubelet looks again only after that whether a Pod is ready, and only then the next one is replaced. */
    private static final Duration UNTIL_SEEN_READY = Duration.ofSeconds(1);

    /** Of a speaker, on a machine that does much else. */
    private static final Duration START = Duration.ofSeconds(60);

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

    private Product product;
    private Lab lab;
    private final List<Node> nodes = new ArrayList<>();
    private Node owner;
    private Onlookers onlookers;

    @BeforeAll
    void start() {
        product = Product.start(Lab.withSharedApiServer().nodes(3));
        lab = product.lab();
        nodes.addAll(lab.nodes());
        lab.apiServer().manifests().applyText(MANIFEST, "default", Map.of());
        product.serveEverywhere("default", "dns");
        product.awaitMembers(3);
        assertTrue(
                Await.until(
                        PATIENCE,
                        () -> product.answerers(V4).size() == 1
                                && product.answerers(V6).equals(product.answerers(V4))),
                () -> Product.log(product.controller()));
        owner = product.answerers(V4).iterator().next();
        onlookers = new Onlookers(lab, List.of(V4, V6), 53);
    }

    @AfterAll
    void stop() {
        if (onlookers != null) {
            onlookers.close();
        }
        if (product != null) {
            product.close();
        }
    }

    @BeforeEach
    void awaitHome() {
        product.awaitMembers(nodes.size());
        if (!product.answerers(V4).equals(Set.of(owner))) {
            ServiceHome.set(lab.kubernetes(), "default", "dns", owner);
        }
        for (String ip : List.of(V4, V6)) {
            Await.until(PATIENCE, () -> product.answerers(ip).equals(Set.of(owner)));
            assertEquals(Set.of(owner), product.answerers(ip), () -> Product.log(product.speaker(owner)));
        }
        assertTrue(Await.until(PATIENCE, () -> !isStoodInFor()), () -> log("somebody still stands in for " + owner));
    }

    @AfterEach
    void heal() {
        lab.segment().heal();
        owner.host().plugIn();
        for (Node node : nodes) {
            if (!product.speaker(node).process().isAlive()) {
                product.startSpeaker(node).awaitReady(START);
            }
        }
    }

    @Test
    @Order(1)
    void aReplacedSpeakerIsMissedByNobody() {
        long begin = System.nanoTime();
        replaceSpeaker(owner);
        Onlookers.Sight sight = onlookers.since(begin);
        sight.assertNothingMoved(owner);
        sight.assertAllAnswered();
    }

    /** As a rolling update does it. */
    private void replaceSpeaker(Node node) {
        node.endSpeakerPod(lab.namespace());
        assertEquals(0, product.speaker(node).stop());
        Await.pause(BETWEEN_PODS);
        product.startSpeaker(node).awaitReady(START);
        Await.pause(UNTIL_SEEN_READY);
    }

    @Test
    @Order(2)
    void aCrashedSpeakerIsStoodInForUntilItIsBack() {
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitStandIn();
        assertSaidToBeAnnouncedBy(owner);
        onlookers.awaitForgottenAndFound(begin, PATIENCE);
        assertSaidToBeAnnouncedBy(owner);
        product.startSpeaker(owner).awaitReady(START);
        Onlookers.Sight sight = onlookers.since(begin);
        System.out.println("speaker killed: " + sight);
        sight.assertNothingMoved(owner);
        sight.assertSilentAtMost(FAILOVER);
        assertSaidToBeAnnouncedBy(owner);
    }

    /** What users and dashboards see: the node that forwards, whoever answers for it. */
    private void assertSaidToBeAnnouncedBy(Node node) {
        Set<String> one = Set.of(node.name());
        Await.until(PATIENCE, () -> inStatuses().equals(one) && inMetrics().equals(one));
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
    void aPowerCutOfANodeThatIsStoodInForIsAFailover() {
        product.speaker(owner).kill();
        awaitStandIn();
        long begin = System.nanoTime();
        owner.host().unplug();
        awaitMoved();
        Onlookers.Sight sight = onlookers.since(begin);
        System.out.println("power cut of a node that is stood in for: " + sight);
        sight.assertSilentAtMost(FAILOVER);
        sight.assertAwayAtMost(FAILOVER);
    }

    @Test
    @Order(4)
    void whoStandsInMayDieToo() {
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        Node first = awaitStandIn();
        product.speaker(first).kill();
        assertNotEquals(first, awaitStandIn());
        Onlookers.Sight sight = onlookers.since(begin);
        System.out.println("speaker killed, then who stood in: " + sight);
        sight.assertNothingMoved(owner);
        sight.assertSilentAtMost(FAILOVER);
    }

    /** As with a drain: whoever does it wants the node empty, whether its speaker is there or not. */
    @Test
    @Order(5)
    void aCordonMovesWhatIsStoodInForAndLosesNothing() {
        product.speaker(owner).kill();
        awaitStandIn();
        long begin = System.nanoTime();
        owner.setUnschedulable(true);
        try {
            awaitMoved();
            Onlookers.Sight sight = onlookers.since(begin);
            sight.assertNothingLost();
            sight.assertAllAnswered();
        } finally {
            owner.setUnschedulable(false);
        }
    }

    /** Nobody knows of it: such frames have passed so far. */
    @Test
    @Order(6)
    void whereASwitchBeginsToForbidItTheNextOneTakesOverAndRemembersIt() {
        restartOthers(); // who remember for how long the speaker was away already
        lab.segment().inspectAnswers();
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitMoved();
        Onlookers.Sight first = onlookers.since(begin);
        System.out.println("speaker killed behind a switch that inspects answers: " + first);
        first.assertSilentAtMost(FAILOVER.plus(IN_VAIN));
        first.assertNothingLost();

        product.startSpeaker(owner).awaitReady(START);
        awaitHome();
        long again = System.nanoTime();
        product.speaker(owner).kill();
        awaitMoved();
        onlookers.since(again).assertSilentAtMost(FAILOVER);
    }

    @Test
    @Order(7)
    void itEndsAfterItsTimeAndLosesNothing() {
        restartOthers("--stand-in=3s");
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitStandIn();
        awaitMoved();
        onlookers.since(begin).assertNothingLost();
    }

    @Test
    @Order(8)
    void switchedOffTheNextOneTakesOver() {
        restartOthers("--stand-in=0");
        long begin = System.nanoTime();
        product.speaker(owner).kill();
        awaitMoved();
        Onlookers.Sight sight = onlookers.since(begin);
        sight.assertSilentAtMost(FAILOVER);
        sight.assertNothingLost();
    }

    /** An upgrade replaces one speaker right after the other. */
    @Test
    @Order(9)
    void ofTwoNodesOneStandsInForTheOther() {
        Node other =
                nodes.stream().filter(node -> !node.equals(owner)).findFirst().orElseThrow();
        for (Node node : List.copyOf(nodes)) {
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
        Onlookers.Sight upgrade = onlookers.since(begin);
        upgrade.assertNothingMoved(owner);
        upgrade.assertAllAnswered();
        awaitHome();
        assertStoodInForAgainAndAgain();
    }

    private void assertStoodInForAgainAndAgain() {
        long begin = System.nanoTime();
        for (int i = 0; i < 3; i++) {
            product.speaker(owner).kill();
            awaitStandIn();
            product.startSpeaker(owner).awaitReady(START);
        }
        Onlookers.Sight sight = onlookers.since(begin);
        sight.assertNothingMoved(owner);
        sight.assertSilentAtMost(FAILOVER);
    }

    private void restartOthers(String... flags) {
        List<Node> others = nodes.stream().filter(node -> !node.equals(owner)).toList();
        others.forEach(node -> product.speaker(node).stop());
        others.forEach(node -> product.startSpeaker(node, flags));
        others.forEach(node -> product.speaker(node).awaitReady(START));
        awaitHome();
    }

    /** Waits until another speaker answers in the owner's name for both addresses; returns its node. */
    private Node awaitStandIn() {
        try (Wire wire = Wire.onBridge(lab.segment(), ARP_AND_NDP)) {
            for (String ip : List.of(V4, V6)) {
                Await.until(PATIENCE, () -> !product.answers(ip).isEmpty());
                assertEquals(Set.of(owner), product.answerers(ip), () -> log("who answers for " + ip));
            }
            Frame answer =
                    wire.await(this::isInTheOwnersName, PATIENCE).orElseThrow(() -> new AssertionError(log("nobody")));
            return lab.nodeWithMac(answer.source()).orElseThrow();
        }
    }

    /** A message by ARP or neighbour discovery that names the owner's MAC and comes from another. */
    private boolean isInTheOwnersName(Frame frame) {
        MacAddress mac = Product.mac(owner, "eth0");
        return !frame.source().equals(mac)
                && (frame.arp().filter(arp -> arp.senderMac().equals(mac)).isPresent()
                        || Ndp.of(frame.bytes())
                                .flatMap(Ndp::linkLayerAddress)
                                .filter(mac::equals)
                                .isPresent());
    }

    /** Whether another speaker answers in the owner's name, be it besides the owner. */
    private boolean isStoodInFor() {
        try (Wire wire = Wire.onBridge(lab.segment(), ARP_AND_NDP)) {
            List.of(V4, V6).forEach(product::answers);
            return !wire.frames(this::isInTheOwnersName).isEmpty();
        }
    }

    /** Waits until another node has both addresses. */
    private void awaitMoved() {
        for (String ip : List.of(V4, V6)) {
            assertTrue(
                    Await.until(
                            PATIENCE,
                            () -> product.answerers(ip).size() == 1
                                    && !product.answerers(ip).contains(owner)),
                    () -> log(ip + " is still answered for by " + product.answerers(ip)));
        }
    }

    private String log(String what) {
        return what + "\n"
                + nodes.stream().map(node -> Product.log(product.speaker(node))).collect(Collectors.joining("\n"));
    }
}
