package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Whole histories of speakers and a controller: no address moves more often than its node goes or somebody gives it another home (behaviour 5.9).
 * {@code -Dhistories=N} sets how many.
 */
class HomesHistoryTest {
    private static final int HISTORIES = Integer.getInteger("histories", 12);
    private static final int SPEAKERS = 4;
    private static final int ADDRESSES = 10;
    private static final int CHANGES = 40;

    private static final long MOST_NOBODY = 2_600;

    /** While a speaker without API server ought to take something over: until the others know that it reads nothing. */
    private static final long MOST_NOBODY_BLIND = 17_500;

    /** After this nobody has his homes again who comes back from a power cut. */
    private static final long POWER_CUT = 150_000 * MadeUpSegment.MILLI;

    @Test
    void addressesMoveOnlyWhenTheyMust() {
        int moved = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            moved += new History(seed).play();
        }
        assertTrue(moved > 5 * HISTORIES, "hardly anything has moved: " + moved);
    }

    private static final class History {
        private final SegmentWithHomes segment;
        private final SplittableRandom random;

        /** How often each address may still move. */
        private final int[] allowed = new int[ADDRESSES];

        /** Those without API server. */
        private final Set<Integer> blind = new HashSet<>();

        private final List<String> changes = new ArrayList<>();

        /** There was a moment without any speaker: whoever comes back soon has its homes again. */
        private boolean isPowerCut;

        private long cutAt;

        History(long seed) {
            segment = new SegmentWithHomes(SPEAKERS, ADDRESSES, seed);
            random = new SplittableRandom(seed);
        }

        /** Returns how often addresses have moved. */
        int play() {
            segment.rest(150_000);
            segment.takeMoves();
            int moved = 0;
            for (int i = 0; i < CHANGES; i++) {
                boolean wasBlind = !blind.isEmpty();
                changes.add(change());
                for (long rest = 200L + random.nextInt(2_500); rest > 0; rest -= 100) {
                    segment.run(100);
                    note();
                }
                if (random.nextInt(3) == 0) {
                    segment.rest(1_000L * random.nextInt(40));
                }
                long nobody = segment.longestNobody;
                long most = wasBlind || !blind.isEmpty() ? MOST_NOBODY_BLIND : MOST_NOBODY;
                assertTrue(nobody < most, () -> nobody + " ms with nobody in the end of " + changes);
                Map<String, List<String>> moves = segment.takeMoves();
                // One that does not know the homes may take an address for a moment, and give it back.
                if (!wasBlind && blind.isEmpty()) {
                    moved += check(moves);
                }
            }
            return moved;
        }

        private int check(Map<String, List<String>> moves) {
            int moved = 0;
            for (int service = 0; service < ADDRESSES; service++) {
                String ip = segment.ips.get(service);
                List<String> its = moves.getOrDefault(ip, List.of());
                allowed[service] -= its.size();
                moved += its.size();
                assertTrue(allowed[service] >= 0, () -> ip + " has moved " + its + " in the end of " + changes);
            }
            return moved;
        }

        private void note() {
            boolean isAny = false;
            for (int i = 0; i < SPEAKERS; i++) {
                isAny |= segment.speakers().isAlive(i) && segment.speakers().hasStarted(i);
            }
            if (!isAny) {
                isPowerCut = true;
                cutAt = segment.speakers().now;
            } else if (segment.speakers().now - cutAt > POWER_CUT) {
                isPowerCut = false;
            }
        }

        private String change() {
            int who = random.nextInt(SPEAKERS);
            String name = MadeUpSegment.name(who);
            return switch (random.nextInt(10)) {
                case 0, 1 -> {
                    if (others(who) == 0 || !segment.speakers().isAlive(who)) {
                        yield "nothing";
                    }
                    allow(who);
                    segment.speakers().kill(who);
                    segment.run(1_000);
                    yield "kill-" + name;
                }
                case 2, 3, 4 -> {
                    if (!segment.speakers().isAlive(who)) {
                        segment.speakers().reads(who, true);
                        blind.remove(who);
                        segment.speakers().start(who);
                        if (isPowerCut) {
                            allow(-1);
                            cutAt = segment.speakers().now;
                        }
                    }
                    yield "start-" + name;
                }
                case 5 -> {
                    segment.hasController = random.nextBoolean();
                    yield segment.hasController ? "controller" : "no-controller";
                }
                case 6 -> {
                    boolean reads = random.nextBoolean();
                    segment.speakers().reads(who, reads);
                    if (reads) {
                        blind.remove(who);
                    } else {
                        blind.add(who);
                    }
                    yield (reads ? "api-" : "no-api-") + name;
                }
                case 7 -> {
                    if (others(who) == 0 || !segment.speakers().isAlive(who)) {
                        yield "nothing";
                    }
                    // Of two each has lost the other.
                    allow(others(who) == 1 ? -1 : who);
                    segment.speakers().wireSide[who] = 1;
                    segment.run(100 + random.nextInt(3_000));
                    segment.speakers().wireSide[who] = 0;
                    segment.run(1_500);
                    yield "cut-off-" + name;
                }
                default -> {
                    int service = random.nextInt(ADDRESSES);
                    boolean isNone = segment.hasController && blind.isEmpty() && random.nextInt(4) == 0;
                    segment.moveByHand(service, isNone ? "" : name);
                    allowed[service]++;
                    yield "move-" + service + "-to-" + (isNone ? "any" : name);
                }
            };
        }

        /** What this node has may move once more; -1 = everything. */
        private void allow(int node) {
            for (int service = 0; service < ADDRESSES; service++) {
                allowed[service] += node < 0 || segment.places().get(service) == node ? 1 : 0;
            }
        }

        private int others(int who) {
            int others = 0;
            for (int i = 0; i < SPEAKERS; i++) {
                others += i != who
                                && segment.speakers().isAlive(i)
                                && segment.speakers().hasStarted(i)
                        ? 1
                        : 0;
            }
            return others;
        }
    }
}
