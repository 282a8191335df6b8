package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.runtime.report.Move.Cause;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests home nodes: an IP moves only when its node fails or a user moves it (behaviour 5.9 and 5.10). */
@Tag("long")
class HomeNodeScenarioTest {
    /** A new leader waits for 30 s, and then up to one observation interval. */
    private static final long HOMES_WRITTEN = 33_000;

    private final Script script = new Script("nodes=3 services=12");

    private void settle() {
        script.settle(150_000);
        assertEquals(script.owners(), script.homes());
    }

    @Test
    void returningNodeDoesNotTakeItsIpsBack() {
        settle();
        List<String> before = script.owners();
        script.during(1_500, "REBOOT n2");
        List<String> after = script.owners();
        assertFalse(after.contains("n2"));
        script.recorder().reset();
        script.runIdle(60_000);
        script.assertNoMoves();
        assertEquals(after, script.homes());
        assertNotEquals(before, after);

        script.during(1_500, "REBOOT n1");
        assertTrue(script.owners().contains("n2"), () -> "the node has regained its normal rank: " + script.owners());
    }

    @Test
    void speakerThatRestartsBeforeDetectionKeepsItsIps() {
        settle();
        script.during(150, "KILL n2");
        script.run(20_000);
        script.assertNoMoves();
    }

    /** First only the speaker fails, and may return, which moves no IP. Then the whole node fails. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatFailsAfterItsSpeakerLosesItsIps(boolean hasReturned) {
        settle();
        script.during(3_000, "KILL n2");
        if (hasReturned) {
            script.run(4_000);
        }
        script.assertNoMoves();
        assertTrue(script.owners().contains("n2"));

        script.during(1_500, "REBOOT n2");
        assertFalse(script.owners().contains("n2"));
        script.recorder().reset();
        script.runIdle(20_000);
        script.assertNoMoves();
    }

    @Test
    void standsInForASpeakerThatDiesBeforeGossipingANewHome() {
        settle();
        script.api().setHome(serviceOn("n2"), "n2");
        script.during(30_000, "KILL n2");

        script.assertNoMoves();
    }

    @Test
    void speakerUpdateDoesNotMoveIpsBackToARecoveredNode() {
        settle();
        script.begin("CONTROLLER_DOWN");
        script.during(1_500, "REBOOT n2");
        script.settle(3_000);

        script.during(1_000, "REPLACE n2");

        script.assertNoMoves();
    }

    @Test
    void ipsStayOnTheirNewNodesWithoutAController() {
        settle();
        script.begin("CONTROLLER_DOWN");
        List<String> before = script.owners();
        script.during(1_500, "REBOOT n2");
        script.runIdle(3_600_000);
        script.assertMovesPerIpAtMost(1);
        script.recorder().reset();

        script.during(1_500, "REBOOT n1");
        script.runIdle(60_000);
        script.assertMovesPerIpAtMost(1);
        assertFalse(script.owners().contains("n1"));
        script.recorder().reset();

        script.end("CONTROLLER_DOWN");
        script.run(HOMES_WRITTEN);
        assertEquals(script.owners(), script.homes());
        script.assertNoMoves();
        assertNotEquals(before, script.owners());
    }

    @Test
    void nodesRegainTheirIpsAfterAClusterWidePowerCut() {
        settle();
        List<String> before = script.owners();
        script.begin("CONTROLLER_DOWN", "REBOOT n1", "REBOOT n2");
        script.during(5_000, "REBOOT n3");
        script.runIdle(20_000);
        assertEquals(Set.of("n3"), Set.copyOf(script.owners()));
        script.end("REBOOT n1");
        script.runIdle(60_000);
        script.end("REBOOT n2");
        script.settle(Script.BOOT_DELAY + 5_000);
        assertEquals(before, script.owners());

        script.runIdle(130_000);
        script.assertNoMoves();
        // The power cut is over, so the next failure is an ordinary one.
        script.during(1_500, "REBOOT n2");
        script.recorder().reset();
        script.run(20_000);
        script.assertNoMoves();
    }

    @Test
    void userCanMoveAnIpToANodeThatJustReturned() {
        settle();
        int moved = script.owners().indexOf("n3");
        String service = serviceOn("n3");
        script.begin("CONTROLLER_DOWN");
        script.during(1_500, "CABLE n2 eth0");
        script.settle(5_000);
        script.api().setHome(service, "n2");
        script.run(2_000);
        assertEquals("n2", script.owners().get(moved));
        assertEquals(
                Cause.ASKED,
                script.api().moveEvents(script.cluster().node(2)).getLast().cause());
        script.api().setHome(service, "n77");
        script.api().setHome(serviceOn("n1"), "");
        script.run(60_000, 5);
        assertEquals(
                Set.of(script.ips().get(moved)),
                script.recorder().moves().keySet(),
                "an unknown or empty home node moves nothing");
        script.assertOutageAtMost(9);
    }

    @Test
    void nodeWithoutApiAccessYieldsToANodeWithANewerView() {
        settle();
        int service = script.owners().indexOf("n2");
        script.begin("API_BLOCKED n2");
        script.api().setHome(serviceOn("n2"), "n1");
        script.run(400);
        assertEquals("n1", script.owners().get(service), "the IP moves immediately");
        script.runIdle(60_000);
        assertEquals(1, script.recorder().moves().size());
        script.recorder().reset();
        script.end("API_BLOCKED n2");
        script.run(20_000);
        script.assertNoMoves();
    }

    @Test
    void ipMovesOnlyOnceItsNewHomeNodeSeesTheChange() {
        settle();
        String service = serviceOn("n1");
        script.cluster().node("n2").skipWatchBackoff();
        script.begin("CONTROLLER_DOWN", "API_BLOCKED n2");
        script.api().setHome(service, "n2");
        script.run(30_000);
        script.assertNoMoves();
        script.assertOutageAtMost(0);
        assertEquals(Set.of("n1"), script.api().awayFromHomeNodes(service), "reported to the controller");
        script.end("API_BLOCKED n2");
        script.run(2_000);
        assertEquals("n2", script.owners().get(script.services().indexOf(service)));
    }

    /** Each new Pod is ready before the old Pod terminates, and the old Pod keeps serving for a while. */
    @Test
    void localPolicyIpFollowsReadyPodsWithoutAnOutage() {
        IpAddress ip = script.ips().getFirst();
        script.api().apply("s0", ip, TrafficPolicy.LOCAL, false, Set.of("n1"));
        settle();
        for (int round = 1; round < 7; round++) {
            String old = script.nodeNames().get((round - 1) % 3);
            String next = script.nodeNames().get(round % 3);
            script.api().setPods("s0", Set.of(old, next), Set.of(old, next));
            script.run(3_000);
            script.api().setPods("s0", Set.of(old, next), Set.of(next));
            script.run(3_000);
            assertEquals(next, script.owners().getFirst());
            script.api().setPods("s0", Set.of(next), Set.of(next));
            script.run(12_000);
            assertEquals(
                    1, script.recorder().moves().getOrDefault(ip, List.of()).size());
            script.assertOutageAtMost(0);
            script.recorder().reset();
        }
    }

    private String serviceOn(String node) {
        return script.services().get(script.owners().indexOf(node));
    }
}
