package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.time.Scheduler;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a stand-in does not mistake its own delay for a failure of the node (behaviour 6.9). */
@Tag("long")
class LateStandInTest {
    private final Script script = new Script("nodes=2 services=8; always CONTROLLER_DOWN");
    private final Node standIn = script.cluster().node(1);

    LateStandInTest() {
        script.settle(15_000);
        assertTrue(script.countOwnedBy("n2") > 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 1_500, 2_500})
    void aLateGossipThreadMovesNoIp(long millis) {
        script.begin("REPLACE n2");
        script.run(3_000);

        stopGossipThread(millis);
        script.run(3_000);

        script.assertNoMoves();
    }

    /** The acknowledgement of the anti-spoofing check also passes through the gossip thread. */
    @Test
    void aGossipThreadThatIsLateForTheAntiSpoofingCheckMovesNoIp() {
        Script three = new Script("nodes=3 services=9; always CONTROLLER_DOWN; always LATE_MESSAGES 20");
        three.settle(15_000);
        three.begin("REPLACE n2");
        while (three.ips().stream()
                .flatMap(ip -> three.recorder().replies(ip).stream())
                .noneMatch(reply ->
                        reply.speaker().equals("n1") && reply.receiver().equals("n2"))) {
            three.run(1);
        }

        Runnable resume = three.cluster().node(1).stopGossipThread();
        three.run(900);
        resume.run();
        three.run(3_000);

        three.assertNoMoves();
    }

    /** Under a CPU limit, the only speaker that can acknowledge the check may be the late one. */
    @ParameterizedTest
    @ValueSource(longs = {1_800, 4_000})
    void aWitnessThatIsLateForTheAntiSpoofingCheckMovesNoIp(long millis) {
        Script three = new Script("nodes=3 services=9; always CONTROLLER_DOWN");
        three.settle(15_000);

        Runnable resume = three.cluster().node(3).stopAnnouncer();
        three.begin("KILL n2");
        three.run(millis);
        resume.run();
        three.run(3_000);

        three.assertNoMoves();
    }

    @Test
    void aNodeThatFailsWhileTheGossipThreadIsLateLosesItsIpsSoonAfterwards() {
        script.begin("REPLACE n2");
        script.run(3_000);
        script.begin("REBOOT n2");

        stopGossipThread(150);
        script.run(400);

        assertEquals(0, script.countOwnedBy("n2"));
    }

    @ParameterizedTest
    @ValueSource(longs = {4_800, 8_000})
    void aSlowFirstRequestForTheLeaseMovesNoIp(long millis) {
        standIn.delayLeases(millis * Scheduler.MILLISECOND);

        script.during(20_000, "KILL n2");
        script.run(5_000);

        script.assertNoMoves();
    }

    @Test
    void theIpsMoveIfTheStandInNeverReadsTheLease() {
        standIn.delayLeases(60 * Scheduler.SECOND);

        script.begin("REPLACE n2");
        script.run(11_500);

        assertEquals(0, script.countOwnedBy("n2"));
        script.assertOutageAtMost(0);
    }

    @Test
    void slowRequestsForTheLeaseMoveNoIpWhileTheStandInIsThrottled() {
        script.begin("REPLACE n2");
        script.run(3_000);

        standIn.delayLeases(4_800 * Scheduler.MILLISECOND);
        throttle(8_000, 0.98);

        script.assertNoMoves();
    }

    @Test
    void theIpsMoveIfAThrottledStandInNeverReadsTheLeaseAgain() {
        script.begin("REPLACE n2");
        script.run(3_000);

        standIn.delayLeases(60 * Scheduler.SECOND);
        throttle(14_500, 0.98);

        assertEquals(0, script.countOwnedBy("n2"));
        script.assertOutageAtMost(0);
    }

    @Test
    void aStallBetweenAResponseForTheLeaseAndItsProcessingMovesNoIp() {
        standIn.delayLeases(900 * Scheduler.MILLISECOND);
        script.begin("REPLACE n2");
        script.run(3_500);

        Runnable resume = standIn.stopAnnouncer();
        stopGossipThread(5_000);
        resume.run();
        script.run(3_000);

        script.assertNoMoves();
    }

    /** The late responses still show the previous renewal, more than one interval after it was first seen. */
    @ParameterizedTest
    @ValueSource(longs = {10_000, 12_000, 14_000})
    void aLeaseThatBecomesSlowToReadMovesNoIpWhileTheStandInIsThrottled(long after) {
        script.begin("REPLACE n2");
        throttle(after, 0.5);

        standIn.delayLeases(4_800 * Scheduler.MILLISECOND);
        throttle(20_000, 0.5);

        script.assertNoMoves();
    }

    @Test
    void aPausedStandInKeepsTheIpsOfAPausedSpeaker() {
        script.begin("PAUSE n2");
        script.run(3_000);

        Runnable resume = standIn.stopAnnouncer();
        stopGossipThread(4_500);
        resume.run();
        script.run(3_000);

        script.assertNoMoves();
    }

    private void throttle(long millis, double share) {
        long stall = Math.round(500 * share);
        for (long passed = 0; passed < millis; passed += 500) {
            stopGossipThread(stall);
            script.run(500 - stall);
        }
    }

    private void stopGossipThread(long millis) {
        Runnable resume = standIn.stopGossipThread();
        script.run(millis);
        resume.run();
    }
}
