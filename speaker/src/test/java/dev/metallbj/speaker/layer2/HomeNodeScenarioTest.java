package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.report.Move.Cause;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests home nodes: an IP moves only when its node fails or a user moves it (behaviour 5.9 and 5.10). */
class HomeNodeScenarioTest {
    private static final int ADDRESSES = 12;

    /** Speakers request a new home node after ten seconds. The rest is a margin for the controller and gossip. */
    private static final long HOMES_WRITTEN = 12_000;

    private final HomeNodeSimulation segment = new HomeNodeSimulation(3, ADDRESSES);

    private void settle() {
        segment.runIdle(150_000);
        assertEquals(segment.owners().stream().map(SimulatedSegment::name).toList(), segment.homes());
        segment.takeMoves();
    }

    @Test
    void returningNodeDoesNotTakeItsIpsBack() {
        settle();
        List<Integer> before = segment.owners();
        segment.speakers().powerOff(1);
        segment.run(1_500);
        List<Integer> after = segment.owners();
        assertFalse(after.contains(1));
        segment.takeMoves();
        segment.speakers().start(1);
        segment.runIdle(60_000);
        assertEquals(Map.of(), segment.takeMoves());
        assertEquals(after.stream().map(SimulatedSegment::name).toList(), segment.homes());
        assertNotEquals(before, after);

        segment.speakers().powerOff(0);
        segment.run(1_500);
        assertTrue(segment.owners().contains(1), () -> "the node has regained its normal rank: " + segment.owners());
    }

    @Test
    void speakerThatRestartsBeforeDetectionKeepsItsIps() {
        settle();
        segment.speakers().kill(1);
        segment.run(150);
        segment.speakers().start(1);
        segment.run(20_000);
        assertEquals(Map.of(), segment.takeMoves());
    }

    /** First only the speaker fails, and may return, which moves no IP. Then the whole node fails. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatFailsAfterItsSpeakerLosesItsIps(boolean hasReturned) {
        settle();
        segment.speakers().kill(1);
        segment.run(3_000);
        if (hasReturned) {
            segment.speakers().start(1);
            segment.run(4_000);
        }
        assertEquals(Map.of(), segment.takeMoves());
        assertTrue(segment.owners().contains(1));

        segment.speakers().powerOff(1);
        segment.run(1_500);
        assertFalse(segment.owners().contains(1));
        segment.takeMoves();
        segment.speakers().start(1);
        segment.runIdle(20_000);
        assertEquals(Map.of(), segment.takeMoves());
    }

    @Test
    void standsInForASpeakerThatDiesBeforeGossipingANewHome() {
        settle();
        segment.setHomeNode(segment.owners().indexOf(1), "node-2");
        segment.speakers().kill(1);
        segment.run(30_000);

        assertEquals(Map.of(), segment.takeMoves());
    }

    @Test
    void speakerUpdateDoesNotMoveIpsBackToARecoveredNode() {
        settle();
        segment.hasController = false;
        segment.speakers().powerOff(1);
        segment.run(1_500);
        segment.speakers().start(1);
        segment.run(3_000);
        segment.takeMoves();

        segment.speakers().replace(1);
        segment.run(1_000);

        assertEquals(Map.of(), segment.takeMoves());
    }

    @Test
    void ipsStayOnTheirNewNodesWithoutAController() {
        settle();
        segment.hasController = false;
        List<Integer> before = segment.owners();
        segment.speakers().powerOff(1);
        segment.run(1_500);
        segment.speakers().start(1);
        segment.runIdle(3_600_000);
        segment.takeMoves().forEach((ip, moves) -> assertEquals(1, moves.size(), ip + " " + moves));

        segment.speakers().powerOff(0);
        segment.run(1_500);
        segment.speakers().start(0);
        segment.runIdle(60_000);
        segment.takeMoves().forEach((ip, moves) -> assertEquals(1, moves.size(), ip + " " + moves));
        assertFalse(segment.owners().contains(0));

        segment.hasController = true;
        segment.run(HOMES_WRITTEN);
        assertEquals(segment.owners().stream().map(SimulatedSegment::name).toList(), segment.homes());
        assertEquals(Map.of(), segment.takeMoves());
        assertNotEquals(before, segment.owners());
    }

    @Test
    void nodesRegainTheirIpsAfterAClusterWidePowerCut() {
        settle();
        segment.hasController = false;
        List<Integer> before = segment.owners();
        for (int i = 0; i < 3; i++) {
            segment.speakers().powerOff(i);
        }
        segment.run(5_000);
        segment.speakers().start(2);
        segment.run(20_000);
        assertEquals(Set.of(2), Set.copyOf(segment.owners()));
        segment.speakers().start(0);
        segment.runIdle(60_000);
        segment.speakers().start(1);
        segment.run(5_000);
        assertEquals(before, segment.owners());
        segment.takeMoves();

        segment.runIdle(130_000);
        assertEquals(Map.of(), segment.takeMoves());
        segment.speakers().powerOff(1);
        segment.run(1_500);
        segment.takeMoves();
        segment.speakers().start(1);
        segment.run(20_000);
        assertEquals(Map.of(), segment.takeMoves(), "the power cut is over");
    }

    @Test
    void userCanMoveAnIpToANodeThatJustReturned() {
        settle();
        segment.hasController = false;
        segment.speakers().powerOff(1);
        segment.run(1_500);
        segment.speakers().start(1);
        segment.run(5_000);
        segment.takeMoves();
        segment.setHomeNode(3, "node-2");
        segment.run(2_000);
        assertEquals(1, segment.owners().get(3));
        assertEquals(Cause.ASKED, segment.speakers().fixture(1).moves.getLast().cause());
        segment.setHomeNode(3, "node-77");
        segment.setHomeNode(4, "");
        segment.runIdle(60_000);
        assertEquals(
                Set.of(segment.ips.get(3)),
                segment.takeMoves().keySet(),
                "an unknown or empty home node moves nothing");
        assertTrue(segment.longestOutage < 10, segment.longestOutage + " ms without an owner");
    }

    @Test
    void nodeWithoutApiAccessYieldsToANodeWithANewerView() {
        settle();
        int service = segment.owners().indexOf(1);
        segment.speakers().setApiReachable(1, false);
        segment.setHomeNode(service, "node-1");
        segment.run(400);
        assertEquals(0, segment.owners().get(service), "the IP moves immediately");
        segment.runIdle(60_000);
        assertEquals(1, segment.takeMoves().size());
        segment.speakers().setApiReachable(1, true);
        segment.run(20_000);
        assertEquals(Map.of(), segment.takeMoves());
    }

    @Test
    void ipMovesOnlyOnceItsNewHomeNodeSeesTheChange() {
        settle();
        segment.hasController = false;
        int service = segment.owners().indexOf(0);
        segment.speakers().setApiReachable(1, false);
        segment.setHomeNode(service, "node-2");
        segment.run(30_000);
        assertEquals(Map.of(), segment.takeMoves());
        assertEquals(0, segment.longestOutage);
        assertTrue(segment.speakers().awayFromHome(0).contains("default/s" + service), "reported to the controller");
        segment.speakers().setApiReachable(1, true);
        segment.run(2_000);
        assertEquals(1, segment.owners().get(service));
    }

    /** Each new Pod is ready before the old Pod terminates, and the old Pod keeps serving for a while. */
    @Test
    void localPolicyIpFollowsReadyPodsWithoutAnOutage() {
        segment.endpoints(0, Set.of("node-1"), Set.of("node-1"));
        settle();
        for (int round = 1; round < 7; round++) {
            String old = SimulatedSegment.name((round - 1) % 3);
            String next = SimulatedSegment.name(round % 3);
            segment.endpoints(0, Set.of(old, next), Set.of(old, next));
            segment.run(3_000);
            segment.endpoints(0, Set.of(old, next), Set.of(next));
            segment.run(3_000);
            assertEquals(round % 3, segment.owners().getFirst());
            segment.endpoints(0, Set.of(next), Set.of(next));
            segment.run(12_000);
            assertEquals(
                    1,
                    segment.takeMoves()
                            .getOrDefault(segment.ips.getFirst(), List.of())
                            .size());
            assertEquals(0, segment.longestOutage);
        }
    }
}
