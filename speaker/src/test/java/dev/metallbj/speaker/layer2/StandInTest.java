package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.runtime.report.NodeReport.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A speaker may go: its node keeps the addresses, and another speaker answers in its name (behaviour 6.9). */
class StandInTest {
    private static final int ADDRESSES = 9;
    private static final int NODE = 1;

    private final List<String> ips = new ArrayList<>();

    /** Which node's hardware address was answered last. */
    private final Map<String, Integer> owner = new HashMap<>();

    private final Map<String, Long> silentSince = new HashMap<>();
    private MadeUpSegment segment = new MadeUpSegment(1, 1);
    private int moves;
    private long longestSilence;
    private long doubled;

    @BeforeEach
    void threeSpeakers() {
        begin(3);
    }

    private void begin(int speakers) {
        ips.clear();
        segment = new MadeUpSegment(speakers, 5);
        segment.giveNodesAddresses();
        segment.cluster.config = FakeCluster.config(List.of(), "198.51.100.0", "198.51.110.255");
        for (int i = 0; i < ADDRESSES; i++) {
            String ip = "198.51.100." + (10 + i);
            ips.add(ip);
            segment.cluster.service("service-" + i, ip);
        }
        run(15_000);
        reset();
    }

    private void reset() {
        moves = 0;
        longestSilence = 0;
        doubled = 0;
        silentSince.clear();
    }

    private void run(long millis) {
        for (long i = 0; i < millis; i++) {
            segment.step();
            ips.forEach(this::look);
        }
    }

    private void look(String ip) {
        List<Integer> answered = segment.answered(ip);
        doubled += answered.stream().distinct().count() > 1 ? 1 : 0;
        if (answered.isEmpty()) {
            long since = silentSince.computeIfAbsent(ip, _ -> segment.now);
            longestSilence = Math.max(longestSilence, (segment.now - since) / MadeUpSegment.MILLI);
            return;
        }
        silentSince.remove(ip);
        Integer before = owner.put(ip, answered.getFirst());
        moves += before != null && !before.equals(answered.getFirst()) ? 1 : 0;
    }

    private long owned(int node) {
        return owner.values().stream().filter(one -> one == node).count();
    }

    /** Ends the speaker as a rolling update does, and starts the next one after so long. */
    private void replace(long away) {
        segment.replace(NODE);
        int patience = 2_500;
        while (!segment.isDone(NODE) && patience-- > 0) {
            run(1);
        }
        segment.kill(NODE);
        run(away);
        segment.start(NODE);
        run(5_000);
    }

    @Test
    void anUpdateMovesNothingAndLeavesNothingUnanswered() {
        assertTrue(owned(NODE) > 0);
        replace(20_000);
        assertEquals(0, moves);
        assertEquals(0, longestSilence, "ms without an answer");
        assertEquals(0, doubled, "ms with two hardware addresses");
    }

    @Test
    void aCrashMovesNothing() {
        segment.kill(NODE);
        run(20_000);
        segment.start(NODE);
        run(5_000);
        assertEquals(0, moves);
        assertTrue(longestSilence < 560, "ms without an answer, as for any failover: " + longestSilence);
        assertEquals(0, doubled);
    }

    /** As within a CPU quota: gossip suspects it, and it still answers on the wire. */
    @Test
    void aCrashOfASlowSpeakerMovesNothing() {
        segment.gossipSide[NODE] = 1;
        run(300);
        segment.kill(NODE);
        run(5_000);

        assertEquals(0, moves);
        assertTrue(longestSilence < 560, "ms without an answer: " + longestSilence);
    }

    @Test
    void aPowerCutMeanwhileIsNoticedAsFastAsAnyOther() {
        segment.replace(NODE);
        run(3_000);
        segment.kill(NODE);
        run(10_000);
        long before = owned(NODE);
        assertTrue(before > 0);
        segment.powerOff(NODE);
        int millis = 0;
        while (owned(NODE) > 0 && millis++ < 5_000) {
            run(1);
        }
        assertTrue(millis < 350, "ms until all are taken over: " + millis);
        assertEquals(before, moves);
    }

    @Test
    void whoDoesNotComeBackLosesItsAddressesAfterTheLimit() {
        segment.kill(NODE);
        run(115_000);
        assertEquals(0, moves);
        run(10_000);
        assertEquals(0, owned(NODE));
        assertTrue(longestSilence < 560, "ms without an answer: " + longestSilence);
    }

    @Test
    void whereOtherNamesDoNotPassTheNextOneTakesOver() {
        segment.blocksOtherNames = true;
        replace(20_000);
        assertTrue(moves > 0);
        assertTrue(segment.filtered > 0);
        assertEquals(
                List.of("FramesBlocked"),
                segment.bench(NODE).problems.stream().map(Problem::kind).toList(),
                "the new speaker has tried it with nobody waiting");
        reset();
        segment.kill(NODE);
        run(2_000);
        assertEquals(0, owned(NODE), "remembered");
        assertTrue(longestSilence < 560, "ms without an answer: " + longestSilence);
    }

    @Test
    void ofTwoNodesTheOtherOneStandsInToo() {
        begin(2);
        replace(20_000);
        assertEquals(0, moves);
        assertEquals(0, longestSilence, "ms without an answer");
        segment.kill(NODE);
        run(5_000);
        assertEquals(0, moves);
    }

    @Test
    void theStandInMayGoNext() {
        segment.kill(NODE);
        run(5_000);
        int next = segment.answers(
                        0,
                        ips.stream()
                                .filter(ip -> Objects.equals(owner.get(ip), NODE))
                                .findFirst()
                                .orElseThrow())
                ? 0
                : 2;
        segment.kill(next);
        run(5_000);
        assertEquals(0, moves, "both nodes live");
        segment.start(next);
        segment.start(NODE);
        run(5_000);
        assertEquals(0, moves);
        assertEquals(0, doubled);
    }

    @Test
    void whoDiesAgainAndAgainIsGivenUp() {
        for (int i = 0; i < 5; i++) {
            segment.kill(NODE);
            run(21_000);
            segment.start(NODE);
            run(4_000);
        }
        assertEquals(0, moves);
        segment.kill(NODE);
        run(21_000);
        assertEquals(0, owned(NODE), "two minutes away within ten");
    }
}
