package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node whose cable was out takes no address back (behaviour 5.9). */
class PulledCableTest {
    private static final int ADDRESSES = 12;

    @ParameterizedTest
    @CsvSource({"3, 3000", "3, 150000", "2, 3000", "2, 150000"})
    void addressesStayWhereTheyWent(int nodes, long millisSinceStart) {
        SegmentWithHomes lab = new SegmentWithHomes(nodes, ADDRESSES, 1);
        lab.rest(millisSinceStart);
        assertTrue(lab.places().contains(1));
        lab.speakers().unplug(1);
        lab.run(1_400);
        assertFalse(lab.places().contains(1));
        lab.takeMoves();

        lab.speakers().plugIn(1);
        lab.run(3_000);
        lab.rest(150_000);

        assertEquals(0, lab.longestNobody);
        assertEquals(Map.of(), lab.takeMoves());
    }

    @Test
    void afterARestartOfTheSwitchEachNodeHasItsAddressesAgain() {
        SegmentWithHomes lab = new SegmentWithHomes(3, ADDRESSES, 1);
        lab.rest(150_000);
        List<Integer> before = lab.places();
        for (int node = 0; node < 3; node++) {
            lab.speakers().unplug(node);
        }
        lab.run(5_000);

        for (int node = 0; node < 3; node++) {
            lab.speakers().plugIn(node);
            lab.run(500);
        }
        lab.rest(30_000);

        assertEquals(before, lab.places());
    }
}
