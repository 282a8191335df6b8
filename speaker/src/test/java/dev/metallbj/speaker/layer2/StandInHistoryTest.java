package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Histories in which speakers and nodes go and return, with a controller or without: an address moves once when its node goes, and never otherwise (behaviour 5.9 and
 * 6.9). {@code -Dhistories=N} sets how many.
 */
class StandInHistoryTest {
    private static final int ADDRESSES = 8;
    private static final int FAULTS = 8;

    /** All of them together are within the limit of standing in. */
    private static final int LONGEST_ABSENCE = 13_000;

    /** Gossip takes up to 540 ms here; who was not the successor asks speaker and kernel only then, 150 ms each. */
    private static final long MOST_NOBODY = 850;

    private static final long MOST_DOUBLED = 10;

    private enum Fault {
        UPDATE,
        CRASH,
        POWER_CUT,
        CABLE,
        DRAIN
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("histories", 9));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anAddressMovesOnlyWhenItsNodeGoes(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = 2 + seed % 3;
        SegmentWithHomes lab = new SegmentWithHomes(nodes, ADDRESSES, seed);
        lab.speakers().giveNodesAddresses();
        lab.rest(150_000);
        lab.takeMoves();
        lab.longestDoubled = 0;
        List<String> story = new ArrayList<>();

        for (int i = 0; i < FAULTS; i++) {
            Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
            int node = random.nextInt(nodes);
            // A cordon counts for as long as it lasts: addresses stay away once they have new homes.
            int millis = fault == Fault.DRAIN ? LONGEST_ABSENCE : random.nextInt(1_000, LONGEST_ABSENCE);
            lab.hasController = fault == Fault.DRAIN || random.nextInt(4) > 0;
            List<Integer> before = lab.places();
            story.add(fault + " of " + MadeUpSegment.name(node) + " for " + millis
                    + (lab.hasController ? "" : " without controller"));

            play(lab, fault, node, millis);
            lab.run(random.nextInt(3_000, 12_000));

            assertTrue(lab.longestNobody < MOST_NOBODY, lab.longestNobody + " ms with nobody after " + story);
            assertTrue(lab.longestDoubled <= MOST_DOUBLED, lab.longestDoubled + " ms with two after " + story);
            Map<String, List<String>> moves = lab.takeMoves();
            boolean nodeWent = fault != Fault.UPDATE && fault != Fault.CRASH;
            for (int address = 0; address < ADDRESSES; address++) {
                List<String> its = moves.getOrDefault(lab.ips.get(address), List.of());
                assertEquals(nodeWent && before.get(address) == node ? 1 : 0, its.size(), its + " after " + story);
            }
        }
    }

    private static void play(SegmentWithHomes lab, Fault fault, int node, int millis) {
        MadeUpSegment speakers = lab.speakers();
        switch (fault) {
            case UPDATE -> {
                speakers.replace(node);
                lab.run(300);
                speakers.kill(node);
            }
            case CRASH -> speakers.kill(node);
            case POWER_CUT -> speakers.powerOff(node);
            case CABLE -> speakers.unplug(node);
            case DRAIN -> speakers.cordon(node, true);
        }
        lab.run(millis);
        switch (fault) {
            case UPDATE, CRASH, POWER_CUT -> speakers.start(node);
            case CABLE -> speakers.plugIn(node);
            case DRAIN -> speakers.cordon(node, false);
        }
    }
}
