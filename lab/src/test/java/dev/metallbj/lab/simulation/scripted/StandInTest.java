package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.time.Scheduler;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a node keeps its IPs while its speaker is down, because a stand-in replies for it (behaviour 6.9). */
@Tag("long")
class StandInTest {
    /** The time that gossip needs to detect a failure, as for any failover. */
    private static final long FAILOVER_MILLIS = 560;

    private Script script = start("nodes=3");

    private static Script start(String layout) {
        Script script = new Script(layout + " services=9; always CONTROLLER_DOWN");
        script.settle(15_000);
        assertTrue(script.countOwnedBy("n2") > 0);
        return script;
    }

    /** Stops the speaker as a rolling update does, and starts its replacement after the given downtime. */
    private void replace(long downtimeMillis) {
        script.during(downtimeMillis, "REPLACE n2");
        script.run(5_000);
    }

    @Test
    void speakerUpdateCausesNoMoveAndNoOutage() {
        replace(20_000);
        script.assertNoMoves();
        script.assertOutageAtMost(0);
        script.assertConflictAtMost(0);
    }

    @Test
    void speakerUpdateCausesNoMoveIfTheFirstKernelChecksAreSlow() {
        for (Node node : script.cluster().nodes()) {
            script.cluster().scheduler().after(300 * Scheduler.MILLISECOND, node.loseKernelChecks());
        }
        replace(3_000);
        script.assertNoMoves();
    }

    @Test
    void speakerCrashMovesNoIp() {
        script.during(20_000, "KILL n2");
        script.run(5_000);
        script.assertNoMoves();
        script.assertOutageAtMost(FAILOVER_MILLIS);
        script.assertConflictAtMost(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ipsMoveWithinFiveSecondsIfNoRestartIsReported(boolean hasApiServer) {
        int before = script.countOwnedBy("n2");
        if (!hasApiServer) {
            script.begin("API_DOWN");
        }
        script.begin("KILL_ALL n2");

        // The kubelet may still report a crash.
        script.run(4_000);
        script.assertNoMoves();
        script.run(1_000);
        assertEquals(0, script.countOwnedBy("n2"));
        script.run(20_000);
        assertEquals(before, script.recorder().moveCount());
    }

    @ParameterizedTest(name = "{1}")
    @CsvSource({"25000, KILL_ALL n2, 15000", "10000, API_DOWN, 5000"})
    void aReportedRestartCountsOnlyWhileTheKubeletIsSeenToRenewItsLease(long after, String fault, long limit) {
        script.begin("KILL n2");
        script.run(after);
        script.assertNoMoves();

        script.during(limit, fault);

        assertEquals(0, script.countOwnedBy("n2"));
    }

    @Test
    void theRestartOfAnEarlierSpeakerIsNoEvidence() {
        replace(2_000);

        script.during(5_000, "KILL_ALL n2");

        assertEquals(0, script.countOwnedBy("n2"));
    }

    /** Simulates CPU throttling: gossip suspects the speaker while it still replies to ARP requests. */
    @Test
    void crashOfASuspectedSpeakerMovesNoIp() {
        // A longer block would also drop the kernel checks, which a throttled speaker's kernel responds to.
        script.begin("GOSSIP_BLOCKED n2");
        for (int millis = 0; !script.api().isSuspected("n2"); millis++) {
            assertTrue(millis < FAILOVER_MILLIS, "no speaker suspects n2");
            script.run(1);
        }
        script.end("GOSSIP_BLOCKED n2");
        script.during(5_000, "KILL n2");

        script.assertNoMoves();
        script.assertOutageAtMost(FAILOVER_MILLIS);
    }

    @Test
    void detectsAPowerCutQuicklyWhileStandingIn() {
        script.begin("REPLACE n2");
        script.run(13_000);
        int before = script.countOwnedBy("n2");
        assertTrue(before > 0);

        script.during(350, "REBOOT n2");

        assertEquals(0, script.countOwnedBy("n2"));
        assertEquals(before, script.recorder().moveCount());
    }

    @Test
    void nodeLosesItsIpsAfterTheStandInLimit() {
        script.begin("KILL n2");
        script.run(115_000, 10);
        script.assertNoMoves();
        script.run(10_000);
        assertEquals(0, script.countOwnedBy("n2"));
        script.assertOutageAtMost(FAILOVER_MILLIS);
    }

    @Test
    void nextNodeTakesOverWhenArpInspectionBlocksStandIns() {
        script.cluster().serviceSegment().dropStandInReplies();
        replace(20_000);
        assertTrue(script.recorder().moveCount() > 0);
        assertEquals(
                List.of("FramesBlocked"),
                script.api().problems(script.cluster().node(2)),
                "the new speaker ran a periodic anti-spoofing check");
        script.recorder().reset();
        script.during(2_000, "KILL n2");
        assertEquals(0, script.countOwnedBy("n2"), "the failed check is remembered");
        script.assertOutageAtMost(FAILOVER_MILLIS);
    }

    /** A bridge that is local to each node has the same subnet everywhere, and fails every anti-spoofing check. */
    @ParameterizedTest
    @CsvSource({"LOCAL_BRIDGE, false", "LOCAL_BRIDGE ARP_INSPECTION, true", "TWO_NETWORKS ISOLATED_PORTS, true"})
    void blockedStandInFramesAreReportedOnlyIfTheyMoveIps(String options, boolean isBlocked) {
        script = start("nodes=3 " + options);
        assertEquals(isBlocked, script.api().problems(script.cluster().node(1)).contains("FramesBlocked"));
        replace(3_000);
        assertEquals(isBlocked, script.recorder().moveCount() > 0);
    }

    @Test
    void standsInWithOnlyTwoNodes() {
        script = start("nodes=2");
        replace(20_000);
        script.assertOutageAtMost(0);
        script.during(5_000, "KILL n2");
        script.assertNoMoves();
    }

    @Test
    void ipsStayWhenTheStandInAlsoFails() {
        script.begin("KILL n2");
        script.run(5_000);
        IpAddress ip = script.ips().get(script.owners().indexOf("n2"));
        String standIn = script.recorder().replies(ip).getFirst().speaker();

        script.during(5_000, "KILL " + standIn);
        script.end("KILL n2");
        script.run(5_000);

        script.assertNoMoves();
        script.assertConflictAtMost(0);
    }

    @Test
    void crashLoopingSpeakerLosesItsIps() {
        for (int i = 0; i < 5; i++) {
            script.begin("KILL n2");
            script.run(21_000, 10);
            script.end("KILL n2");
            script.run(4_000);
        }
        script.assertNoMoves();
        script.during(21_000, "KILL n2");
        assertEquals(0, script.countOwnedBy("n2"), "down for two of the last ten minutes");
    }
}
