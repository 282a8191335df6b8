package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.meta.MemberMeta.Takeovers;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests when a starting speaker joins gossip, what it asks of its peers, and when it becomes ready. */
class StartupTest {
    private static final String THROTTLED = "announcing, but startup is still throttled by the CPU limit";

    private final AnnouncerFixture bench = new AnnouncerFixture();

    private Takeovers gossiped() {
        return bench.gossip.metadata.orElseThrow().takeovers();
    }

    private void startThrottledBesideAPeer() {
        bench.cluster.node("node-2", Map.of());
        bench.peer(2);
        bench.announcer.setThrottled(true);
        bench.iterate();
    }

    private void addTwoBatchesOfServices() {
        for (int i = 0; i < 300; i++) {
            bench.cluster.service("web-" + i, (i < 250 ? "198.51.100." : "203.0.113.") + i % 250);
        }
    }

    /** Queues all Services again before each iteration, as a busy cluster does to a slow speaker. */
    private void iterateWhileTheClusterChanges(int iterations) {
        for (int i = 0; i < iterations; i++) {
            bench.inbox.clusterChanged();
            assertEquals(bench.now, bench.iterate(), "the queue is never empty");
        }
    }

    @Test
    void joinsAndBecomesReadyAlthoughItsQueueIsNeverEmpty() {
        bench.gossip.phase(Phase.STARTING, 0);
        addTwoBatchesOfServices();
        iterateWhileTheClusterChanges(1);
        assertFalse(bench.gossip.opened);
        assertEquals("Services not processed yet: 44", bench.announcer.unreadyReason());

        iterateWhileTheClusterChanges(1);
        assertTrue(bench.gossip.opened);
        assertEquals(
                "waiting to reach another speaker, or to confirm that there is none", bench.announcer.unreadyReason());

        bench.gossip.phase(Phase.ALONE, 0);
        iterateWhileTheClusterChanges(1);
        assertEquals("Services not processed yet: 44", bench.announcer.unreadyReason(), "now with the members");

        iterateWhileTheClusterChanges(1);
        assertEquals("", bench.announcer.unreadyReason());
        assertTrue(bench.announces("198.51.100.249"));
    }

    /** A new speaker waits for this report before it announces anything. */
    @Test
    void reportsItsHoldingsToANewSpeakerAlthoughItsQueueIsNeverEmpty() {
        bench.gossip.phase(Phase.ALONE, 0);
        addTwoBatchesOfServices();
        bench.advance(Duration.ofSeconds(1));
        bench.cluster.node("node-2", Map.of(NodeView.EXCLUDE_LABEL, ""));
        bench.gossip.phase(Phase.JOINED, 0);
        ReportingPeer peer = new ReportingPeer(bench, 2);

        for (int i = 0; i < 20; i++) {
            bench.now += Duration.ofMillis(10).toNanos();
            bench.gossip.pauseDetector().recordLoopRun(bench.now);
            iterateWhileTheClusterChanges(1);
        }

        assertTrue(peer.knowsHolderOf("198.51.100.249"));
    }

    @Test
    void namesTheInterfacesThatKeepItFromJoining() {
        bench.gossip.phase(Phase.STARTING, 0);
        bench.canOpenInterfaces = false;

        bench.iterate();

        assertFalse(bench.gossip.opened);
        assertEquals("interfaces not yet listening for ARP: 1", bench.announcer.unreadyReason());
    }

    @Test
    void joinsOnlyAfterEvaluatingAllServicesAndAsksForMoreTime() {
        bench.gossip.phase(Phase.STARTING, 0);
        addTwoBatchesOfServices();
        bench.iterate();
        assertFalse(bench.gossip.opened, "256 Services per iteration");

        bench.iterate();

        assertEquals(
                new Takeovers(false, 4_500, true, false),
                bench.gossip.initialMetadata.orElseThrow().takeovers());
    }

    @Test
    void startupEndsWhenTheThrottlingDoes() {
        startThrottledBesideAPeer();
        assertEquals(THROTTLED, bench.announcer.unreadyReason());
        assertTrue(gossiped().isBusyStarting());

        bench.announcer.setThrottled(false);
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason());
        assertEquals(Takeovers.NONE, gossiped());

        bench.announcer.setThrottled(true);
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason(), "later throttling is not a start");
    }

    @Test
    void constantThrottlingDelaysReadinessByFifteenSeconds() {
        startThrottledBesideAPeer();
        bench.advance(Duration.ofSeconds(14));
        assertEquals(THROTTLED, bench.announcer.unreadyReason());
        bench.advance(Duration.ofSeconds(2));
        assertEquals("", bench.announcer.unreadyReason());
    }

    @Test
    void throttlingDoesNotDelayASpeakerWithoutPeers() {
        bench.announcer.setThrottled(true);
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason());
    }
}
