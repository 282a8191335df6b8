package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.RuleNegotiation;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rolling update from speakers of the first release, which know rule set 1 only, and back (behaviour 5, rule sets). */
class VersionChangeTest {
    private static final int FIRST_RELEASE = 1;
    private static final int SPEAKERS = 3;

    /** Away from the node whose speaker is replaced, and back: as with the first release alone. */
    private static final int MOVES = 2;

    private final SegmentWithHomes lab = new SegmentWithHomes(SPEAKERS, 30, 5, FIRST_RELEASE);

    @BeforeEach
    void start() {
        lab.speakers().giveNodesAddresses();
        lab.run(15_000);
    }

    @Test
    void anAddressMovesNoMoreOftenThanWithTheFirstReleaseAlone() {
        List<Integer> before = lab.places();
        for (int round = 0; round < 2; round++) {
            roll(RuleNegotiation.NEWEST, MOVES);
            assertEquals(before, lab.places());
            lab.rest(60_000);
            assertEquals(Map.of(), lab.takeMoves(), "when the new rules begin to hold");
            assertEquals(before.stream().map(MadeUpSegment::name).toList(), lab.homes());

            roll(FIRST_RELEASE, MOVES);
            assertEquals(before, lab.places());
        }
    }

    /** The first release knows no homes: it decides by the hash where an address is that has moved since. */
    @Test
    void whatWasOnANodeThatDiedMovesOnceMoreOnTheWayBack() {
        roll(RuleNegotiation.NEWEST, MOVES);
        lab.rest(60_000);
        List<Integer> before = lab.places();
        lab.speakers().powerOff(1);
        lab.run(3_000);
        lab.speakers().start(1);
        lab.rest(60_000);
        assertFalse(lab.places().contains(1));
        lab.takeMoves();
        roll(FIRST_RELEASE, MOVES + 1);
        assertEquals(before, lab.places());
    }

    private void roll(int newestRules, int most) {
        for (int node = SPEAKERS - 1; node >= 0; node--) {
            lab.speakers().replace(node);
            lab.run(1_000);
            lab.speakers().kill(node);
            lab.run(1_500);
            lab.speakers().start(node, newestRules);
            lab.run(4_000);
        }
        lab.takeMoves().forEach((ip, moves) -> assertTrue(moves.size() <= most, () -> ip + " " + moves));
    }
}
