package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.simulation.cluster.Node;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.memberlist.VirtualNetwork.Channel;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a handover does not depend on whether broadcasts or direct messages arrive first (behaviour 7.1). In each
 * test, n1 has IPs that have failed over from n3, which ranks first for them again.
 */
@Tag("long")
class MessageOrderTest {
    /** Less than the latency of a packet. */
    private static final long STEP_NANOS = 20_000;

    private final Script script = new Script("nodes=3 services=24 IDLE; always CONTROLLER_DOWN");

    MessageOrderTest() {
        script.settle(15_000);
        int before = script.countOwnedBy("n1");
        script.during(7_000, "CABLE n3 eth0");
        // All speakers read this change, so none has a newer view than another.
        script.during(1_000, "CORDON n3");
        script.settle(5_000);
        assertEquals(0, script.countOwnedBy("n3"));
        assertTrue(script.countOwnedBy("n1") > before);
    }

    @ParameterizedTest
    @CsvSource({"BROADCASTS, 2", "BROADCASTS, 100", "BROADCASTS, 1500", "MESSAGES, 2", "MESSAGES, 100", "MESSAGES, 500"
    })
    void aReplacementMovesNoIpAndLosesNoRequest(Channel late, long millis) {
        Runnable end = delay(late, millis, "n1", script.nodeNames());
        script.during(5_000, "REPLACE n1");
        end.run();
        script.run(5_000);

        script.assertNoMoves();
        script.assertOutageAtMost(0);
        script.assertConflictAtMost(0);
    }

    /** A speaker signals no replacement if its node is cordoned, or if it cannot read its Pod. */
    @ParameterizedTest
    @CsvSource({"BROADCASTS, 100, true", "BROADCASTS, 500, false", "MESSAGES, 100, true", "MESSAGES, 100, false"})
    void aShutdownMovesEachIpOnceAndLosesNoRequest(Channel late, long millis, boolean isCordoned) {
        delay(late, millis, "n1", script.nodeNames());
        script.begin(isCordoned ? "CORDON n1" : "API_BLOCKED n1", "REPLACE n1");
        script.run(5_000);

        assertEquals(0, script.countOwnedBy("n1"));
        script.assertMovesPerIpAtMost(1);
        script.assertOutageAtMost(0);
    }

    /** n3 hears that the stand-in has released the IPs, or withdrawn them, before it hears that n1 has resumed. */
    @Test
    void theFirstRankedNodeDoesNotInterruptTheEndOfAnotherNodesStandIn() {
        script.begin("CORDON n3");
        script.run(1_000);
        script.begin("REPLACE n1");
        script.run(2_000);
        script.end("CORDON n3");
        script.run(2_000);
        delay(Channel.MESSAGES, 100, "n1", List.of("n3"));
        script.end("REPLACE n1");
        script.run(5_000);

        script.assertNoMoves();
        script.assertOutageAtMost(0);
        script.assertConflictAtMost(0);
    }

    /** With a CPU limit, a speaker that has just joined needs seconds for its first report. */
    @ParameterizedTest
    @ValueSource(strings = {"n1", "n3"})
    void aNewSpeakerThatIsSlowToReportMovesNoIp(String name) {
        Node node = script.cluster().node(name);
        script.during(3_000, "REPLACE " + name);
        // The announcer opens the port, and the gossip thread then joins without it.
        while (!node.speaker().orElseThrow().agent().isOpen()) {
            script.cluster().scheduler().runUntil(script.cluster().scheduler().elapsed() + STEP_NANOS);
        }

        Runnable resume = node.stopAnnouncer();
        script.run(7_000);
        resume.run();
        script.run(5_000);

        script.assertNoMoves();
        script.assertOutageAtMost(0);
    }

    /** The suspicion makes n1 send a proof, which is still valid when it exits. */
    @ParameterizedTest
    @ValueSource(ints = {0, 50, 100, 200})
    void aProofFromBeforeTheExitEndsNoStandIn(int millisBeforeExit) {
        script.during(1_000, "REPLACE n1");
        script.run(500);
        script.during(220, "GOSSIP_BLOCKED n1");
        script.run(millisBeforeExit);
        script.during(2_000, "REPLACE n1");
        script.run(5_000);

        script.assertNoMoves();
        script.assertOutageAtMost(0);
    }

    private Runnable delay(Channel channel, long millis, String from, List<String> receivers) {
        Node sender = script.cluster().node(from);
        List<Runnable> ends = receivers.stream()
                .map(to -> sender.delayGossip(channel, script.cluster().node(to), millis * Scheduler.MILLISECOND))
                .toList();
        return () -> ends.forEach(Runnable::run);
    }
}
