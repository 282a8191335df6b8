package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.RuleNegotiation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a rolling update from the first release, which supports only rule set 1, and the rollback (behaviour 5, rule
 * sets).
 */
class VersionChangeTest {
    private static final int FIRST_RELEASE = 1;
    private static final int SPEAKERS = 3;

    /** An IP leaves the node whose speaker is replaced and then returns, as it does within the first release. */
    private static final int MOVES = 2;

    private final HomeNodeSimulation segment = new HomeNodeSimulation(SPEAKERS, 30, FIRST_RELEASE);

    @BeforeEach
    void start() {
        segment.run(15_000);
    }

    @Test
    void ipsMoveNoMoreOftenThanWithTheFirstRelease() {
        List<Integer> before = segment.owners();
        for (int round = 0; round < 2; round++) {
            roll(RuleNegotiation.NEWEST, MOVES);
            assertEquals(before, segment.owners());
            segment.runIdle(60_000);
            assertEquals(Map.of(), segment.takeMoves(), "no IP moves when the new rule set takes effect");
            assertEquals(before.stream().map(SimulatedSegment::name).toList(), segment.homes());

            roll(FIRST_RELEASE, MOVES);
            assertEquals(before, segment.owners());
        }
    }

    /** The first release does not support home nodes, so it places an IP that has failed over by its hash again. */
    @Test
    void failedOverIpsMoveOnceMoreOnRollback() {
        roll(RuleNegotiation.NEWEST, MOVES);
        segment.runIdle(60_000);
        List<Integer> before = segment.owners();
        segment.speakers().powerOff(1);
        segment.run(3_000);
        segment.speakers().start(1);
        segment.runIdle(60_000);
        assertFalse(segment.owners().contains(1));
        segment.takeMoves();
        roll(FIRST_RELEASE, MOVES + 1);
        assertEquals(before, segment.owners());
    }

    private void roll(int newestRules, int maxMoves) {
        for (int node = SPEAKERS - 1; node >= 0; node--) {
            segment.speakers().replace(node);
            segment.run(1_000);
            segment.speakers().kill(node);
            segment.run(1_500);
            segment.speakers().start(node, newestRules);
            segment.run(4_000);
        }
        segment.takeMoves().forEach((ip, moves) -> assertTrue(moves.size() <= maxMoves, () -> ip + " " + moves));
    }
}
