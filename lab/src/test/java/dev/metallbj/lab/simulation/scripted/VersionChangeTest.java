package dev.metallbj.lab.simulation.scripted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.lab.simulation.cluster.Node;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a rolling update from the first release, which supports only rule set 1, and the rollback (behaviour 5, rule
 * sets).
 */
@Tag("long")
class VersionChangeTest {
    private static final int FIRST_RELEASE = 1;

    /** An IP leaves the node whose speaker is replaced and then returns, as it does within the first release. */
    private static final int MOVES = 2;

    private final Script script = new Script("nodes=3 services=30 older=3 rules=" + FIRST_RELEASE);

    @BeforeEach
    void start() {
        script.settle(15_000);
    }

    @Test
    void ipsMoveNoMoreOftenThanWithTheFirstRelease() {
        List<String> before = script.owners();
        for (int round = 0; round < 2; round++) {
            roll(RuleNegotiation.NEWEST, MOVES);
            assertEquals(before, script.owners());
            // The new rule set takes effect in this time.
            script.runIdle(60_000);
            script.assertNoMoves();
            assertEquals(before, script.homes());

            roll(FIRST_RELEASE, MOVES);
            assertEquals(before, script.owners());
        }
    }

    /** The first release does not support home nodes, so it places an IP that has failed over by its hash again. */
    @Test
    void failedOverIpsMoveOnceMoreOnRollback() {
        roll(RuleNegotiation.NEWEST, MOVES);
        script.runIdle(60_000);
        List<String> before = script.owners();
        script.during(3_000, "REBOOT n2");
        script.settle(60_000);
        assertFalse(script.owners().contains("n2"));
        roll(FIRST_RELEASE, MOVES + 1);
        assertEquals(before, script.owners());
    }

    private void roll(int newestRules, int maxMoves) {
        for (Node node : script.cluster().nodes().reversed()) {
            node.setNewestRules(newestRules);
            script.during(2_500, "REPLACE " + node);
            script.run(4_000);
        }
        script.assertMovesPerIpAtMost(maxMoves);
        script.recorder().reset();
    }
}
