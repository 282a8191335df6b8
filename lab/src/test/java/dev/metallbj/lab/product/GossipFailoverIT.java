package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.component.ComponentProcess;
import dev.metallbj.lab.component.LogLine;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.OwnershipPeriod;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks failover while nodes and speakers die, leave and return. A client uses {@code lab/manifests/dns-server} on
 * three nodes throughout, and each test restores the cluster. The limits for single events are generous; {@code make
 * bench} measures the actual times.
 */
@NeedsLab
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Alone
class GossipFailoverIT {
    private static final String OPERATOR = "metallb-system";
    private static final String IP = "192.0.2.53";
    private static final int IN_A_ROW = 20;
    private static final Duration FAILOVER_LIMIT = Duration.ofSeconds(5);

    /** Twice the usual failover time. MetalLB's gossip settings take 5 s or more. */
    private static final Duration MEDIAN_FAILOVER_LIMIT = Duration.ofMillis(600);

    private static final int FAILOVER_SAMPLES = 5;

    private ProductFixture product;
    private List<LabNode> nodes;
    private LabNode owner;
    private LabNode successor;
    private UdpProbe udp;

    @BeforeAll
    void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(3).namespace(OPERATOR));
        nodes = product.lab().nodes();
        owner = product.announceDns(IP);
        successor = ProductFixture.electionWinner(
                IP, nodes.stream().filter(node -> !node.equals(owner)).toList());
        product.awaitMembers(3);
        udp = UdpProbe.start(product.lab().client(), IP, 53);
        awaitAnswers(owner);
    }

    @AfterAll
    void stop() {
        if (udp != null) {
            udp.close();
        }
        if (product != null) {
            product.close();
        }
    }

    private void awaitAnswers(LabNode node) {
        assertTrue(
                udp.awaitResponses(node.name(), System.nanoTime(), IN_A_ROW, TIMEOUT),
                () -> IP + " is not answered by " + node + " but by "
                        + udp.report().owners() + "; " + ProductFixture.log(product.speaker(node)));
    }

    /** Moves the IP back after a test. It would not return automatically. */
    private void bringHome() {
        product.awaitMembers(3);
        product.moveIpTo(IP, owner);
        awaitAnswers(owner);
    }

    private UdpReport since(long begin) {
        return udp.settledReport().between(begin, System.nanoTime());
    }

    private void assertShortOutage(long fault) {
        UdpReport report = since(fault);
        report.longestOutage()
                .ifPresent(outage -> assertTrue(outage.duration().compareTo(FAILOVER_LIMIT) < 0, report::toString));
    }

    @Test
    @Order(1)
    void anotherNodeTakesOverWhenTheCableIsPulled() {
        int before = product.speaker(successor).log().size();
        long fault = System.nanoTime();
        owner.host().unplug();
        try {
            awaitAnswers(successor);
            assertShortOutage(fault);
            LogLine line = product.speaker(successor)
                    .awaitLog(before, log -> log.event().equals("failover"), TIMEOUT);
            assertEquals(owner.name(), line.field("from"));
            assertEquals(successor.name(), line.field("to"));
            product.awaitEvent(
                    "default",
                    "dns",
                    "nodeAssigned: announcing from node \"" + successor.name() + "\" with protocol \"layer2\"");
            var metrics = product.speaker(successor).metrics();
            String failovers = "metallb_layer2_failover_duration_seconds_";
            assertEquals(1, metrics.value(failovers + "count").orElse(0));
            assertEquals(1, metrics.value(failovers + "bucket{le=\"10\"}").orElse(0));
        } finally {
            owner.host().plugIn();
        }
        bringHome();
    }

    @Test
    @Order(2)
    void anotherNodeTakesOverWithoutTheApiServer() {
        product.lab().apiServer().kill();
        try {
            long fault = System.nanoTime();
            owner.host().unplug();
            try {
                awaitAnswers(successor);
                assertShortOutage(fault);
            } finally {
                owner.host().plugIn();
            }
            product.awaitMembers(3);
            awaitAnswers(successor);
        } finally {
            product.lab().apiServer().start();
        }
        bringHome();
    }

    @Test
    @Order(3)
    void aCordonMovesTheAddressAndLosesNothing() {
        long begin = System.nanoTime();
        owner.setUnschedulable(true);
        awaitAnswers(successor);
        owner.setUnschedulable(false);
        bringHome();
        assertEquals(0, since(begin).lost(), () -> since(begin).toString());
    }

    @Test
    @Order(4)
    void aTerminatingSpeakerHandsOverFirst() {
        long begin = System.nanoTime();
        try (ResolutionProbe arp = ResolutionProbe.start(product.lab().client(), IP)) {
            assertEquals(0, product.speaker(owner).stop());
            awaitAnswers(successor);
            ResolutionReport report = arp.report();
            // Half a second allows for a stalled machine. Exiting without a handover would lose more.
            assertTrue(report.unanswered() < 100, report::toString);
        }
        product.startSpeaker(owner).awaitReady(TIMEOUT);
        bringHome();
        assertEquals(0, since(begin).lost(), () -> since(begin).toString());
    }

    @Test
    @Order(5)
    void aPausedSpeakerGetsAStandInAndRejoins() {
        ComponentProcess speaker = product.speaker(owner);
        int before = product.speaker(successor).log().size();
        int beforePause = speaker.log().size();
        long begin = System.nanoTime();
        speaker.pause();
        try {
            awaitEvent("standIn", before);
            product.awaitAnnouncedBy(IP, owner, "eth0");
        } finally {
            speaker.resume();
        }
        awaitEvent("standInOver", before);
        // The stand-in replies until the owner confirms, so a single reply before that may still be the stand-in's.
        speaker.awaitLog(beforePause, line -> line.event().equals("gratuitousBurst"), TIMEOUT);
        product.awaitAnnouncedBy(IP, owner, "eth0");
        product.awaitMembers(3);
        assertEquals(
                List.of(owner.name()),
                since(begin).owners().stream().map(OwnershipPeriod::owner).toList());
        assertEquals(0, since(begin).lost(), () -> since(begin).toString());
    }

    @Test
    @Order(6)
    void aSpeakerRepliesImmediatelyAfterAShortPause() {
        ComponentProcess speaker = product.speaker(owner);
        long[] unanswered = new long[5];
        for (int i = 0; i < unanswered.length; i++) {
            speaker.pause();
            try {
                Await.pause(Duration.ofMillis(280));
            } finally {
                speaker.resume();
            }
            try (ResolutionProbe arp = ResolutionProbe.start(product.lab().client(), IP)) {
                Await.pause(Duration.ofSeconds(1));
                unanswered[i] = arp.report().unanswered();
            }
        }
        Arrays.sort(unanswered);
        // Use the median, because the machine may stall too. 50 requests are a quarter of a second.
        assertTrue(unanswered[2] < 50, Arrays.toString(unanswered));
    }

    /** Asserts the median, so that one sample taken while the machine stalls does no harm. */
    @Test
    @Order(7)
    void medianFailoverTakesLessThan600Milliseconds() {
        product.resetFailoverTimes(); // A pause in an earlier test may have caused a false failover.
        List<Duration> outages = new ArrayList<>();
        for (int i = 0; i < FAILOVER_SAMPLES; i++) {
            bringHome();
            long fault = System.nanoTime();
            owner.host().unplug();
            try {
                awaitAnswers(successor);
                outages.add(since(fault).longestOutage().orElseThrow().duration());
            } finally {
                owner.host().plugIn();
            }
        }
        bringHome();
        Collections.sort(outages);
        assertTrue(outages.get(FAILOVER_SAMPLES / 2).compareTo(MEDIAN_FAILOVER_LIMIT) < 0, outages::toString);
    }

    private void awaitEvent(String event, int before) {
        product.speaker(successor).awaitLog(before, line -> line.event().equals(event), TIMEOUT);
    }
}
