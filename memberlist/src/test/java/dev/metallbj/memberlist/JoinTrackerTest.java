package dev.metallbj.memberlist;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.memberlist.View.Phase;
import dev.metallbj.memberlist.state.Endpoint;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks the join phases in virtual time. */
class JoinTrackerTest {
    private static final long MILLI = Duration.ofMillis(1).toNanos();
    private static final Endpoint TWO = new Endpoint(InetAddress.ofLiteral("192.0.2.2"), 7946);
    private static final Endpoint THREE = new Endpoint(InetAddress.ofLiteral("192.0.2.3"), 7946);

    private final JoinTracker tracker = new JoinTracker();

    @Test
    void contactsEveryPeerEvery200Milliseconds() {
        tracker.setPeers(Map.of("node-2", TWO, "node-3", THREE), 0);
        assertEquals(Set.of(TWO, THREE), Set.copyOf(tracker.takeDuePeers(0)));
        assertEquals(List.of(), ask(199));
        assertEquals(200 * MILLI, tracker.wakeAt());
        assertEquals(2, ask(200).size());
    }

    @Test
    void aPeerListedLaterGetsItsOwnTimeout() {
        tracker.setPeers(Map.of("node-2", TWO), 0);
        ask(0);
        tracker.setPeers(Map.of("node-2", TWO, "node-3", THREE), 1_000 * MILLI);
        ask(1_000);
        assertEquals(Phase.STARTING, after(2_500));
        assertEquals(Phase.ALONE, after(3_000));
        assertEquals(3_000 * MILLI, tracker.since());
        assertEquals(List.of(), ask(3_200), "the state machine takes over the retries");
    }

    /** The second peer's state may correct what this member knew before a network outage. */
    @Test
    void waitsBrieflyForOtherPeersAfterTheFirstSync() {
        tracker.setPeers(Map.of("node-2", TWO, "node-3", THREE), 0);
        ask(0);
        tracker.recordAttemptFinished(TWO);
        tracker.recordSyncSuccess(10 * MILLI);
        assertFalse(tracker.update(10 * MILLI, Set.of("node-2")::contains, true), "node-3 may still answer");
        assertFalse(tracker.update(309 * MILLI, Set.of("node-2")::contains, true));
        assertTrue(tracker.update(310 * MILLI, Set.of("node-2")::contains, true));
        assertEquals(Phase.JOINED, tracker.phase());
    }

    @Test
    void joinsImmediatelyWhenAllPeersAreLiveOrFailed() {
        tracker.setPeers(Map.of("node-2", TWO, "node-3", THREE), 0);
        ask(0);
        tracker.recordAttemptFinished(THREE);
        tracker.recordSyncSuccess(10 * MILLI);
        assertTrue(tracker.update(10 * MILLI, Set.of("node-2")::contains, true));
    }

    @Test
    void aSyncWithANonMemberIsNotAJoin() {
        tracker.setPeers(Map.of("node-2", TWO), 0);
        ask(0);
        tracker.recordSyncSuccess(10 * MILLI);
        assertFalse(tracker.update(1_000 * MILLI, node -> false, false));
        assertEquals(Phase.ALONE, after(2_000));
    }

    @Test
    void aGossipedMemberEndsTheAlonePhaseButNotTheStartingPhase() {
        tracker.recordMemberJoined(0);
        tracker.setPeers(Map.of("node-2", TWO), 0);
        ask(0);
        assertFalse(tracker.update(500 * MILLI, Set.of("node-2")::contains, true));
        assertEquals(Phase.ALONE, after(2_000));
        tracker.recordMemberJoined(2_100 * MILLI);
        assertTrue(tracker.update(2_100 * MILLI, Set.of("node-2")::contains, true));
        assertEquals(Phase.JOINED, tracker.phase());
    }

    @Test
    void aRestartForgetsEarlierSyncs() {
        tracker.setPeers(Map.of(), 0);
        assertEquals(Phase.ALONE, after(0));
        tracker.setPeers(Map.of("node-2", TWO), 0);
        tracker.recordSyncSuccess(0);
        tracker.restart(1_000 * MILLI);
        assertEquals(Phase.STARTING, tracker.phase());
        assertTrue(tracker.needsSuccess());
        assertFalse(tracker.update(1_000 * MILLI, Set.of("node-2")::contains, true), "the live status may be stale");
    }

    private Collection<Endpoint> ask(long millis) {
        return tracker.takeDuePeers(millis * MILLI);
    }

    private Phase after(long millis) {
        tracker.update(millis * MILLI, node -> false, false);
        return tracker.phase();
    }
}
