package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a node does not take its IPs back after its cable is reconnected (behaviour 5.9). */
class PulledCableTest {
    private static final int ADDRESSES = 12;

    @ParameterizedTest
    @CsvSource({"3, 3000", "3, 150000", "2, 3000", "2, 150000"})
    void ipsStayOnTheirNewNodes(int nodes, long millisSinceStart) {
        HomeNodeSimulation segment = new HomeNodeSimulation(nodes, ADDRESSES);
        segment.runIdle(millisSinceStart);
        assertTrue(segment.owners().contains(1));
        segment.speakers().unplug(1);
        segment.run(1_400);
        assertFalse(segment.owners().contains(1));
        segment.takeMoves();

        segment.speakers().plugIn(1);
        segment.run(3_000);
        segment.runIdle(150_000);

        assertEquals(0, segment.longestOutage);
        assertEquals(Map.of(), segment.takeMoves());
    }

    @Test
    void nodesRegainTheirIpsAfterASwitchRestart() {
        HomeNodeSimulation segment = new HomeNodeSimulation(3, ADDRESSES);
        segment.runIdle(150_000);
        List<Integer> before = segment.owners();
        for (int node = 0; node < 3; node++) {
            segment.speakers().unplug(node);
        }
        segment.run(5_000);

        for (int node = 0; node < 3; node++) {
            segment.speakers().plugIn(node);
            segment.run(500);
        }
        segment.runIdle(30_000);

        assertEquals(before, segment.owners());
    }
}
