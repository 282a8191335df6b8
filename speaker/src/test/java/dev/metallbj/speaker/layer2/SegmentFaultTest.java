package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs fault scenarios with three speakers. No IP may have two owners, or none, for long (behaviour 7). */
class SegmentFaultTest {
    private static final int SPEAKERS = 3;
    private static final int ADDRESSES = 9;

    /** The time limits for detecting a second owner on a healed segment, and for replacing a silent owner. */
    private static final long MAX_OVERLAP_MILLIS = 1_500;

    private static final long MAX_OUTAGE_MILLIS = 2_600;

    private final List<String> ips = new ArrayList<>();
    private final Map<String, Long> problemSince = new HashMap<>();
    private long longestOverlap;
    private long longestOutage;

    @Test
    void gossipPartitionLeavesEachIpWithOneOwner() {
        SimulatedSegment segment = segment(3);
        run(segment, 5_000);
        reset();
        segment.gossipPartition[0] = 1;
        segment.gossipPartition[1] = 2;
        run(segment, 60_000);
        assertEquals(0, longestOverlap, "ms with two owners");
        assertEquals(0, longestOutage, "ms without an owner");
    }

    @Test
    void gossipPartitionWithAThousandIpsStaysWithinTheProbeRateLimit() {
        SimulatedSegment segment = segment(7, 1_000);
        run(segment, 20_000, 1_000);
        reset();
        segment.gossipPartition[0] = 1;
        run(segment, 10_000, 20);
        assertEquals(0, longestOverlap, "ms with two owners");
        assertEquals(0, longestOutage, "ms without an owner");
        assertTrue(segment.peakProbeRate() < 200, "probes per second: " + segment.peakProbeRate());
        segment.kill(0);
        run(segment, 3_000, 20);
        assertTrue(longestOutage < 1_000, "ms without an owner: " + longestOutage);
    }

    @Test
    void failsOverDuringAGossipPartition() {
        SimulatedSegment segment = segment(4);
        run(segment, 5_000);
        segment.gossipPartition[1] = 1;
        run(segment, 10_000);
        reset();
        segment.kill(1);
        run(segment, 5_000);
        assertEquals(0, longestOverlap);
        assertTrue(longestOutage < 1_500, "ms without an owner: " + longestOutage);
    }

    @Test
    void failoverTakesNoLongerThanGossipDetection() {
        SimulatedSegment segment = segment(5);
        run(segment, 5_000);
        reset();
        segment.kill(1);
        run(segment, 5_000);
        assertTrue(longestOutage < 560, "ms without an owner, of which gossip takes up to 540: " + longestOutage);
    }

    @Test
    void segmentPartitionHasOneOwnerPerSideAndConvergesAfterHealing() {
        SimulatedSegment segment = segment(6);
        run(segment, 5_000);
        segment.segmentPartition[0] = 1;
        run(segment, 3_000);
        reset();
        run(segment, 12_000);
        assertEquals(0, longestOverlap + longestOutage);
        segment.segmentPartition[0] = 0;
        run(segment, 5_000);
        assertTrue(longestOverlap < 1_000, "ms with two owners: " + longestOverlap);
        assertEquals(0, longestOutage);
    }

    /** One node is outside the network of the IPs, so rule sets 1 and 2 elect different nodes. */
    @Test
    void rollingUpdateFromRuleSetOneLeavesEachIpWithOneOwner() {
        SimulatedSegment segment = new SimulatedSegment(SPEAKERS, 8, 1);
        addServices(segment, ADDRESSES);
        segment.inNetwork(2, false);
        run(segment, 5_000);
        assertTrue(answeredBy(segment, 2) > 0, "set 1 ignores networks");
        reset();
        for (int i = 0; i < SPEAKERS; i++) {
            segment.kill(i);
            run(segment, 1_500);
            segment.start(i);
            run(segment, 4_000);
        }
        assertTrue(answeredBy(segment, 2) > 0, "set 1 holds for 10 s more");
        assertTrue(longestOutage < 560, "ms without an owner, after a kill: " + longestOutage);
        assertTrue(longestOverlap < 100, "ms with two owners, while the update propagates: " + longestOverlap);
        reset();
        run(segment, 15_000, 1);
        assertEquals(0, answeredBy(segment, 2));
        assertEquals(0, longestOutage, "ms without an owner");
        assertTrue(longestOverlap < 100, "ms with two owners, while the update propagates: " + longestOverlap);
    }

    @Test
    void startingNodeTakesNoIpUntilItIsReady() {
        // Under rule set 2, IPs return to their node, so the test can see when the node starts to count.
        SimulatedSegment segment = new SimulatedSegment(SPEAKERS, 9, 2);
        addServices(segment, ADDRESSES);
        run(segment, 5_000);
        int before = answeredBy(segment, 1);
        assertTrue(before > 0);
        segment.kill(1);
        run(segment, 1_500);
        segment.startUnready(1);
        reset();
        run(segment, 60_000);
        assertEquals(0, answeredBy(segment, 1));
        segment.ready(1);
        run(segment, 3_000, 1);
        assertEquals(before, answeredBy(segment, 1));
        assertEquals(0, longestOutage, "ms without an owner");
        assertTrue(longestOverlap < 100, "ms with two owners, while the update propagates: " + longestOverlap);
    }

    /** With no other speaker running, the node announces although it is not Ready. */
    @Test
    void unreadyNodeAnnouncesWhenItIsAlone() {
        SimulatedSegment segment = segment(10);
        segment.kill(0);
        segment.kill(1);
        segment.kill(2);
        run(segment, 1_000);
        segment.startUnready(1);
        run(segment, 5_000);
        assertEquals(ADDRESSES, answeredBy(segment, 1));
    }

    /** Simulates a firewall that blocks gossip. Each side knows only the other side's last metadata. */
    @Test
    void speakersInDifferentNetworksAgreeDuringAGossipPartition() {
        SimulatedSegment segment = segment(11);
        segment.inNetwork(0, false);
        run(segment, 5_000);
        reset();
        segment.gossipPartition[0] = 1;
        segment.gossipPartition[1] = 2;
        run(segment, 30_000);
        assertEquals(0, answeredBy(segment, 0));
        assertEquals(0, longestOverlap, "ms with two owners");
        assertEquals(0, longestOutage, "ms without an owner");
    }

    /** DHCP gives every node a new address, so gossip fails until the speakers are restarted. */
    @Test
    void ipsStayReachableWhenAllNodeAddressesChange() {
        SimulatedSegment segment = segment(12);
        run(segment, 5_000);
        reset();
        for (int i = 0; i < SPEAKERS; i++) {
            segment.gossipPartition[i] = 1 + i;
        }
        run(segment, 20_000);
        assertEquals(0, longestOverlap + longestOutage);
        for (int i = 0; i < SPEAKERS; i++) {
            segment.kill(i);
            run(segment, 1_500);
            segment.gossipPartition[i] = 0;
            segment.start(i);
            run(segment, 8_000);
        }
        assertTrue(longestOverlap <= MAX_OVERLAP_MILLIS, "ms with two owners: " + longestOverlap);
        assertTrue(longestOutage <= MAX_OUTAGE_MILLIS, "ms without an owner: " + longestOutage);
        reset();
        run(segment, 20_000);
        assertEquals(0, longestOverlap + longestOutage);
    }

    private int answeredBy(SimulatedSegment segment, int number) {
        return (int) ips.stream().filter(ip -> segment.answers(number, ip)).count();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void convergesOnOneOwnerAfterRandomFaults(long seed) {
        SimulatedSegment segment = segment(seed);
        SplittableRandom random = new SplittableRandom(seed * 7919);
        StringBuilder history = new StringBuilder();
        run(segment, 3_000);
        for (int i = 0; i < 25; i++) {
            history.append(change(segment, random)).append(' ');
            run(segment, 200 + random.nextInt(5_000));
            assertTrue(
                    longestOverlap <= MAX_OVERLAP_MILLIS,
                    () -> longestOverlap + " ms with two owners after " + history);
            assertTrue(
                    longestOutage <= MAX_OUTAGE_MILLIS, () -> longestOutage + " ms without an owner after " + history);
        }
    }

    private String change(SimulatedSegment segment, SplittableRandom random) {
        int speaker = random.nextInt(SPEAKERS);
        return switch (random.nextInt(9)) {
            case 0 -> {
                segment.gossipPartition[speaker] = 1 + speaker;
                yield "gossip-cut-" + speaker;
            }
            case 1 -> {
                segment.segmentPartition[speaker] = 1 + speaker;
                yield "wire-cut-" + speaker;
            }
            case 2 -> {
                boolean isLast = true;
                for (int i = 0; i < SPEAKERS; i++) {
                    isLast &= i == speaker || !segment.isAlive(i);
                }
                if (!isLast && segment.isAlive(speaker)) {
                    segment.kill(speaker);
                }
                yield "kill-" + speaker;
            }
            case 3 -> {
                if (!segment.isAlive(speaker)) {
                    segment.start(speaker);
                }
                yield "start-" + speaker;
            }
            case 4 -> {
                segment.loss = random.nextInt(3) == 0 ? 0.1 : 0;
                yield "loss-" + segment.loss;
            }
            case 5 -> {
                boolean isIn = random.nextBoolean();
                segment.inNetwork(speaker, isIn);
                yield "in-network-" + speaker + "-" + isIn;
            }
            case 6 -> {
                if (segment.isAlive(speaker)) {
                    segment.ready(speaker);
                } else {
                    segment.startUnready(speaker);
                }
                yield "ready-or-start-" + speaker;
            }
            default -> {
                for (int i = 0; i < SPEAKERS; i++) {
                    segment.gossipPartition[i] = 0;
                    segment.segmentPartition[i] = 0;
                }
                yield "heal";
            }
        };
    }

    private SimulatedSegment segment(long seed) {
        return segment(seed, ADDRESSES);
    }

    private SimulatedSegment segment(long seed, int addresses) {
        SimulatedSegment segment = new SimulatedSegment(SPEAKERS, seed);
        addServices(segment, addresses);
        return segment;
    }

    private void addServices(SimulatedSegment segment, int addresses) {
        segment.cluster.config = FakeCluster.config(List.of(), "198.51.100.0", "198.51.110.255");
        for (int i = 0; i < addresses; i++) {
            String ip = "198.51." + (100 + i / 200) + "." + (10 + i % 200);
            ips.add(ip);
            segment.cluster.service("service-" + i, ip);
        }
    }

    private void reset() {
        problemSince.clear();
        longestOverlap = 0;
        longestOutage = 0;
    }

    private void run(SimulatedSegment segment, long millis) {
        run(segment, millis, 5);
    }

    private void run(SimulatedSegment segment, long millis, int every) {
        for (long i = 0; i < millis; i++) {
            segment.step();
            if (i % every == 0) {
                sample(segment);
            }
        }
    }

    private void sample(SimulatedSegment segment) {
        for (String ip : ips) {
            int[] answering = new int[SPEAKERS + 1];
            boolean[] canAnswer = new boolean[SPEAKERS + 1];
            for (int i = 0; i < SPEAKERS; i++) {
                int side = segment.segmentPartition[i];
                canAnswer[side] |= segment.isAlive(i) && segment.hasStarted(i);
                answering[side] += segment.answers(i, ip) ? 1 : 0;
            }
            for (int side = 0; side <= SPEAKERS; side++) {
                longestOverlap =
                        Math.max(longestOverlap, trackDuration(segment, ip + " two " + side, answering[side] > 1));
                boolean isUnowned = canAnswer[side] && answering[side] == 0;
                longestOutage = Math.max(longestOutage, trackDuration(segment, ip + " unowned " + side, isUnowned));
            }
        }
    }

    private long trackDuration(SimulatedSegment segment, String problem, boolean isPresent) {
        if (!isPresent) {
            problemSince.remove(problem);
            return 0;
        }
        return (segment.now - problemSince.computeIfAbsent(problem, _ -> segment.now)) / SimulatedSegment.MILLI;
    }
}
