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
 * Runs random scenarios with speakers and a controller. An IP may move only when its node fails or a user changes its
 * home node (behaviour 5.9). {@code -Dhistories=N} sets the number of scenarios.
 */
class HomeNodeRandomFaultTest {
    private static final int HISTORIES = Integer.getInteger("histories", 12);
    private static final int SPEAKERS = 4;
    private static final int ADDRESSES = 10;
    private static final int CHANGES = 40;

    private static final long MAX_OUTAGE_MILLIS = 2_600;

    /** Applies while a speaker without API access should take over, until its peers notice that its view is stale. */
    private static final long MAX_DISCONNECTED_OUTAGE_MILLIS = 17_500;

    /** How long after a cluster-wide power failure a returning node still regains its IPs. */
    private static final long POWER_CUT_WINDOW = 150_000 * SimulatedSegment.MILLI;

    @Test
    void addressesMoveOnlyWhenTheyMust() {
        int moved = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            moved += new History(seed).run();
        }
        assertTrue(moved > 5 * HISTORIES, "too few moves for a meaningful test: " + moved);
    }

    private static final class History {
        private final HomeNodeSimulation segment;
        private final SplittableRandom random;

        /** How many more times each IP may move. */
        private final int[] allowed = new int[ADDRESSES];

        /** The speakers that cannot reach the API server. */
        private final Set<Integer> disconnected = new HashSet<>();

        private final List<String> changes = new ArrayList<>();

        /** Whether all speakers were down recently. A node that returns soon afterwards regains its IPs. */
        private boolean isPowerCut;

        private long cutAt;

        History(long seed) {
            segment = new HomeNodeSimulation(SPEAKERS, ADDRESSES, seed);
            random = new SplittableRandom(seed);
        }

        /** Runs the scenario and returns the number of moves. */
        int run() {
            segment.runIdle(150_000);
            segment.takeMoves();
            int moved = 0;
            for (int i = 0; i < CHANGES; i++) {
                boolean wasDisconnected = !disconnected.isEmpty();
                changes.add(change());
                for (long rest = 200L + random.nextInt(2_500); rest > 0; rest -= 100) {
                    segment.run(100);
                    trackPowerCut();
                }
                if (random.nextInt(3) == 0) {
                    segment.runIdle(1_000L * random.nextInt(40));
                }
                long outage = segment.longestOutage;
                long limit =
                        wasDisconnected || !disconnected.isEmpty() ? MAX_DISCONNECTED_OUTAGE_MILLIS : MAX_OUTAGE_MILLIS;
                assertTrue(outage < limit, () -> outage + " ms without an owner after " + changes);
                Map<String, List<String>> moves = segment.takeMoves();
                // A speaker with a stale view of the home nodes may take an IP briefly and then return it.
                if (!wasDisconnected && disconnected.isEmpty()) {
                    moved += check(moves);
                }
            }
            return moved;
        }

        private int check(Map<String, List<String>> moves) {
            int moved = 0;
            for (int service = 0; service < ADDRESSES; service++) {
                String ip = segment.ips.get(service);
                List<String> ipMoves = moves.getOrDefault(ip, List.of());
                allowed[service] -= ipMoves.size();
                moved += ipMoves.size();
                assertTrue(allowed[service] >= 0, () -> ip + " has moved " + ipMoves + " after " + changes);
            }
            return moved;
        }

        private void trackPowerCut() {
            boolean anyRunning = false;
            for (int i = 0; i < SPEAKERS; i++) {
                anyRunning |=
                        segment.speakers().isAlive(i) && segment.speakers().hasStarted(i);
            }
            if (!anyRunning) {
                isPowerCut = true;
                cutAt = segment.speakers().now;
            } else if (segment.speakers().now - cutAt > POWER_CUT_WINDOW) {
                isPowerCut = false;
            }
        }

        private String change() {
            int speaker = random.nextInt(SPEAKERS);
            String name = SimulatedSegment.name(speaker);
            return switch (random.nextInt(10)) {
                case 0, 1 -> {
                    if (otherLiveSpeakers(speaker) == 0 || !segment.speakers().isAlive(speaker)) {
                        yield "nothing";
                    }
                    allow(speaker);
                    segment.speakers().kill(speaker);
                    segment.run(1_000);
                    yield "kill-" + name;
                }
                case 2, 3, 4 -> {
                    if (!segment.speakers().isAlive(speaker)) {
                        segment.speakers().setApiReachable(speaker, true);
                        disconnected.remove(speaker);
                        segment.speakers().start(speaker);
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
                    segment.speakers().setApiReachable(speaker, reads);
                    if (reads) {
                        disconnected.remove(speaker);
                    } else {
                        disconnected.add(speaker);
                    }
                    yield (reads ? "api-" : "no-api-") + name;
                }
                case 7 -> {
                    if (otherLiveSpeakers(speaker) == 0 || !segment.speakers().isAlive(speaker)) {
                        yield "nothing";
                    }
                    // With two speakers, each one considers the other dead.
                    allow(otherLiveSpeakers(speaker) == 1 ? -1 : speaker);
                    segment.speakers().segmentPartition[speaker] = 1;
                    segment.run(100 + random.nextInt(3_000));
                    segment.speakers().segmentPartition[speaker] = 0;
                    segment.run(1_500);
                    yield "cut-off-" + name;
                }
                default -> {
                    int service = random.nextInt(ADDRESSES);
                    boolean isNone = segment.hasController && disconnected.isEmpty() && random.nextInt(4) == 0;
                    segment.setHomeNode(service, isNone ? "" : name);
                    allowed[service]++;
                    yield "move-" + service + "-to-" + (isNone ? "any" : name);
                }
            };
        }

        /** Allows one more move for each IP of the node, or for every IP if the node is -1. */
        private void allow(int node) {
            for (int service = 0; service < ADDRESSES; service++) {
                allowed[service] += node < 0 || segment.owners().get(service) == node ? 1 : 0;
            }
        }

        private int otherLiveSpeakers(int speaker) {
            int otherLiveSpeakers = 0;
            for (int i = 0; i < SPEAKERS; i++) {
                otherLiveSpeakers += i != speaker
                                && segment.speakers().isAlive(i)
                                && segment.speakers().hasStarted(i)
                        ? 1
                        : 0;
            }
            return otherLiveSpeakers;
        }
    }
}
