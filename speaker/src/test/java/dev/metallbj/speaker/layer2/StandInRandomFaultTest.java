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
 * Runs random speaker and node faults, with and without a controller. An IP moves once when its node fails, and never
 * otherwise (behaviour 5.9 and 6.9). {@code -Dhistories=N} sets the number of scenarios.
 */
class StandInRandomFaultTest {
    private static final int ADDRESSES = 8;
    private static final int FAULTS = 8;

    /** Keeps the total downtime of all faults within the stand-in limit. */
    private static final int LONGEST_ABSENCE = 13_000;

    /**
     * Gossip takes up to 540 ms. A node that was not the successor then probes the speaker and the kernel for 150 ms
     * each.
     */
    private static final long MAX_OUTAGE_MILLIS = 850;

    private static final long MAX_OVERLAP_MILLIS = 10;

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
    void ipMovesOnlyWhenItsNodeFails(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int nodes = 2 + seed % 3;
        HomeNodeSimulation segment = new HomeNodeSimulation(nodes, ADDRESSES, seed);
        segment.speakers().giveNodesAddresses();
        segment.runIdle(150_000);
        segment.takeMoves();
        segment.longestOverlap = 0;
        List<String> scenario = new ArrayList<>();

        for (int i = 0; i < FAULTS; i++) {
            Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
            int node = random.nextInt(nodes);
            // A cordon has an effect only while it lasts, so it must last until the IPs have new home nodes.
            int millis = fault == Fault.DRAIN ? LONGEST_ABSENCE : random.nextInt(1_000, LONGEST_ABSENCE);
            segment.hasController = fault == Fault.DRAIN || random.nextInt(4) > 0;
            List<Integer> before = segment.owners();
            scenario.add(fault + " of " + SimulatedSegment.name(node) + " for " + millis
                    + (segment.hasController ? "" : " without controller"));

            injectFault(segment, fault, node, millis);
            segment.run(random.nextInt(3_000, 12_000));

            assertTrue(
                    segment.longestOutage < MAX_OUTAGE_MILLIS,
                    segment.longestOutage + " ms without an owner after " + scenario);
            assertTrue(
                    segment.longestOverlap <= MAX_OVERLAP_MILLIS,
                    segment.longestOverlap + " ms with two owners after " + scenario);
            Map<String, List<String>> moves = segment.takeMoves();
            boolean nodeFailed = fault != Fault.UPDATE && fault != Fault.CRASH;
            for (int address = 0; address < ADDRESSES; address++) {
                List<String> ipMoves = moves.getOrDefault(segment.ips.get(address), List.of());
                assertEquals(
                        nodeFailed && before.get(address) == node ? 1 : 0,
                        ipMoves.size(),
                        ipMoves + " after " + scenario);
            }
        }
    }

    private static void injectFault(HomeNodeSimulation segment, Fault fault, int node, int millis) {
        SimulatedSegment speakers = segment.speakers();
        switch (fault) {
            case UPDATE -> {
                speakers.replace(node);
                segment.run(300);
                speakers.kill(node);
            }
            case CRASH -> speakers.kill(node);
            case POWER_CUT -> speakers.powerOff(node);
            case CABLE -> speakers.unplug(node);
            case DRAIN -> speakers.cordon(node, true);
        }
        segment.run(millis);
        switch (fault) {
            case UPDATE, CRASH, POWER_CUT -> speakers.start(node);
            case CABLE -> speakers.plugIn(node);
            case DRAIN -> speakers.cordon(node, false);
        }
    }
}
