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

/** Stories of speakers and the homes of addresses (behaviour 5.9 and 5.10): an address moves only when its node goes, or when somebody says so. */
class HomesTest {
    private static final int ADDRESSES = 12;

    /** Ten seconds until speakers ask for homes, and a moment for the controller and gossip. */
    private static final long HOMES_WRITTEN = 12_000;

    private final SegmentWithHomes lab = new SegmentWithHomes(3, ADDRESSES, 1);

    private void settle() {
        lab.rest(150_000);
        assertEquals(lab.places().stream().map(MadeUpSegment::name).toList(), lab.homes());
        lab.takeMoves();
    }

    @Test
    void whoComesBackFindsItsAddressesElsewhereAndLeavesThemThere() {
        settle();
        List<Integer> before = lab.places();
        lab.speakers().kill(1);
        lab.run(1_500);
        List<Integer> after = lab.places();
        assertFalse(after.contains(1));
        lab.takeMoves();
        lab.speakers().start(1);
        lab.rest(60_000);
        assertEquals(Map.of(), lab.takeMoves());
        assertEquals(after.stream().map(MadeUpSegment::name).toList(), lab.homes());
        assertNotEquals(before, after);

        lab.speakers().kill(0);
        lab.run(1_500);
        assertTrue(lab.places().contains(1), () -> "as good as the other by now: " + lab.places());
    }

    @Test
    void whoIsBackBeforeItIsMissedKeepsWhatItHad() {
        settle();
        lab.speakers().kill(1);
        lab.run(150);
        lab.speakers().start(1);
        lab.run(20_000);
        assertEquals(Map.of(), lab.takeMoves());
    }

    /** Its speaker alone is away at first, or was a moment ago, and nothing moves; then the node is. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNodeThatDiesAfterItsSpeakerHasLostItsAddresses(boolean hasReturned) {
        lab.speakers().giveNodesAddresses();
        settle();
        lab.speakers().kill(1);
        lab.run(3_000);
        if (hasReturned) {
            lab.speakers().start(1);
            lab.run(4_000);
        }
        assertEquals(Map.of(), lab.takeMoves());
        assertTrue(lab.places().contains(1));

        lab.speakers().powerOff(1);
        lab.run(1_500);
        assertFalse(lab.places().contains(1));
        lab.takeMoves();
        lab.speakers().start(1);
        lab.rest(20_000);
        assertEquals(Map.of(), lab.takeMoves());
    }

    @Test
    void aSpeakerThatGoesBeforeItHasToldOfANewHomeIsStoodInFor() {
        lab.speakers().giveNodesAddresses();
        settle();
        lab.moveByHand(lab.places().indexOf(1), "node-2");
        lab.speakers().kill(1);
        lab.run(30_000);

        assertEquals(Map.of(), lab.takeMoves());
    }

    @Test
    void anUpdateBringsNothingBackToANodeThatWasAway() {
        lab.speakers().giveNodesAddresses();
        settle();
        lab.hasController = false;
        lab.speakers().powerOff(1);
        lab.run(1_500);
        lab.speakers().start(1);
        lab.run(3_000);
        lab.takeMoves();

        lab.speakers().replace(1);
        lab.run(1_000);

        assertEquals(Map.of(), lab.takeMoves());
    }

    @Test
    void withoutAControllerAddressesStayWhereTheyWentForAsLongAsItTakes() {
        settle();
        lab.hasController = false;
        List<Integer> before = lab.places();
        lab.speakers().kill(1);
        lab.run(1_500);
        lab.speakers().start(1);
        lab.rest(3_600_000);
        lab.takeMoves().forEach((ip, moves) -> assertEquals(1, moves.size(), ip + " " + moves));

        lab.speakers().kill(0);
        lab.run(1_500);
        lab.speakers().start(0);
        lab.rest(60_000);
        lab.takeMoves().forEach((ip, moves) -> assertEquals(1, moves.size(), ip + " " + moves));
        assertFalse(lab.places().contains(0));

        lab.hasController = true;
        lab.run(HOMES_WRITTEN);
        assertEquals(lab.places().stream().map(MadeUpSegment::name).toList(), lab.homes());
        assertEquals(Map.of(), lab.takeMoves());
        assertNotEquals(before, lab.places());
    }

    @Test
    void afterAPowerCutEachNodeHasItsAddressesAgain() {
        settle();
        lab.hasController = false;
        List<Integer> before = lab.places();
        for (int i = 0; i < 3; i++) {
            lab.speakers().kill(i);
        }
        lab.run(5_000);
        lab.speakers().start(2);
        lab.run(20_000);
        assertEquals(Set.of(2), Set.copyOf(lab.places()));
        lab.speakers().start(0);
        lab.rest(60_000);
        lab.speakers().start(1);
        lab.run(5_000);
        assertEquals(before, lab.places());
        lab.takeMoves();

        lab.rest(130_000);
        assertEquals(Map.of(), lab.takeMoves());
        lab.speakers().kill(1);
        lab.run(1_500);
        lab.takeMoves();
        lab.speakers().start(1);
        lab.run(20_000);
        assertEquals(Map.of(), lab.takeMoves(), "the power cut is over");
    }

    @Test
    void aUserMovesAnAddressToANodeThatHasJustComeBack() {
        settle();
        lab.hasController = false;
        lab.speakers().kill(1);
        lab.run(1_500);
        lab.speakers().start(1);
        lab.run(5_000);
        lab.takeMoves();
        lab.moveByHand(3, "node-2");
        lab.run(2_000);
        assertEquals(1, lab.places().get(3));
        assertEquals(Cause.ASKED, lab.speakers().bench(1).moves.getLast().cause());
        lab.moveByHand(3, "node-77");
        lab.moveByHand(4, "");
        lab.rest(60_000);
        assertEquals(Set.of(lab.ips.get(3)), lab.takeMoves().keySet(), "a home that does not exist, and none");
        assertTrue(lab.longestNobody < 10, lab.longestNobody + " ms with nobody");
    }

    @Test
    void aNodeWithoutApiServerGivesWayToWhoKnowsMore() {
        settle();
        int service = lab.places().indexOf(1);
        lab.speakers().reads(1, false);
        lab.moveByHand(service, "node-1");
        lab.run(400);
        assertEquals(0, lab.places().get(service), "at once");
        lab.rest(60_000);
        assertEquals(1, lab.takeMoves().size());
        lab.speakers().reads(1, true);
        lab.run(20_000);
        assertEquals(Map.of(), lab.takeMoves());
    }

    @Test
    void anAddressWaitsForAHomeThatDoesNotKnowOfItYet() {
        settle();
        lab.hasController = false;
        int service = lab.places().indexOf(0);
        lab.speakers().reads(1, false);
        lab.moveByHand(service, "node-2");
        lab.run(30_000);
        assertEquals(Map.of(), lab.takeMoves());
        assertEquals(0, lab.longestNobody);
        assertTrue(lab.speakers().awayFromHome(0).contains("default/s" + service), "for the controller");
        lab.speakers().reads(1, true);
        lab.run(2_000);
        assertEquals(1, lab.places().get(service));
    }

    /** Each Pod is ready on its new node before the old one ends, and serves for a while after. */
    @Test
    void underLocalAnAddressFollowsReadyPodsWithoutAGap() {
        lab.endpoints(0, Set.of("node-1"), Set.of("node-1"));
        settle();
        for (int round = 1; round < 7; round++) {
            String old = MadeUpSegment.name((round - 1) % 3);
            String next = MadeUpSegment.name(round % 3);
            lab.endpoints(0, Set.of(old, next), Set.of(old, next));
            lab.run(3_000);
            lab.endpoints(0, Set.of(old, next), Set.of(next));
            lab.run(3_000);
            assertEquals(round % 3, lab.places().getFirst());
            lab.endpoints(0, Set.of(next), Set.of(next));
            lab.run(12_000);
            assertEquals(
                    1,
                    lab.takeMoves().getOrDefault(lab.ips.getFirst(), List.of()).size());
            assertEquals(0, lab.longestNobody);
        }
    }
}
