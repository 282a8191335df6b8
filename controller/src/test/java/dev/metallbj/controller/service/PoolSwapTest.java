package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.service.plan.PlanFixtures.TestService;
import dev.metallbj.crd.IPAddressPool;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Moves Services between full pools, with seeded names, ages and orders of edits and writes. */
class PoolSwapTest {
    private static final int SEEDS = Integer.getInteger("swaps", 50);

    /**
     * A Service and the pools that it requests.
     *
     * @param key the sharing key; empty if it has none
     * @param ip the IP that it requests in the second pool; empty for any
     */
    private record Move(TestService service, String key, int from, int to, String ip) {
        Move(TestService service, String key, int from, int to) {
            this(service, key, from, to, "");
        }

        TestService in(int pool) {
            String name = "pool-" + pool;
            return service.annotated(
                    key.isEmpty()
                            ? Map.of(Step.REQUESTED_POOL, name)
                            : Map.of(Step.REQUESTED_POOL, name, Step.SHARING_KEY, key));
        }
    }

    @Test
    void anyNumberOfServicesExchangeTheirPools() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Integer> from = List.of(0, 0, 0, 1, 1, 1, 2, 2, 2);
            List<Integer> to = new ArrayList<>(from);
            Collections.shuffle(to, random);
            List<Move> moves = IntStream.range(0, from.size())
                    .mapToObj(i -> new Move(service(random), "", from.get(i), to.get(i)))
                    .toList();
            assertAllArrive(seed, moves, run(moves, 3, random));
        }
    }

    @Test
    void servicesThatShareAnIpExchangeTheirPoolWithAnotherService() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Move> moves = List.of(
                    new Move(service(random), "dns", 0, 1),
                    new Move(service(random).port(25), "dns", 0, 1),
                    new Move(service(random), "", 1, 2),
                    new Move(service(random), "", 2, 0));
            assertAllArrive(seed, moves, run(moves, 1, random));
        }
    }

    @Test
    void noIpStaysUnusedIfThePoolsAreTooSmallForTheRequests() {
        // With the last three seeds, a competing request arrives during a swap.
        for (int seed : IntStream.concat(IntStream.range(0, SEEDS), IntStream.of(106, 210, 505))
                .toArray()) {
            Random random = new Random(seed);
            List<Move> moves = new ArrayList<>();
            for (int ip = 0; ip < 6; ip++) {
                String key = random.nextInt(4) == 0 ? "key-" + ip : "";
                moves.add(new Move(service(random), key, ip / 2, random.nextInt(3)));
                if (!key.isEmpty()) {
                    moves.add(new Move(service(random).port(25), key, ip / 2, random.nextInt(3)));
                }
            }
            assertOnlyExcessWaits(seed, moves, run(moves, 2, random));
        }
    }

    @Test
    void noIpStaysUnusedIfRequestsForIpsAndPoolsCompete() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Move> moves = new ArrayList<>();
            for (int i = 0; i < 8; i++) {
                // The last two Services share the IPs of others.
                int from = i % 3;
                String key = i < 2 || i > 5 ? "key" : "";
                int to = random.nextInt(3);
                String ip = random.nextBoolean() ? "192.0.2." + (to + 1) + (1 + random.nextInt(2)) : "";
                moves.add(new Move(service(random).port(i < 6 ? 80 : 25), key, from, to, ip));
            }
            assertOnlyExcessWaits(seed, moves, run(moves, 2, random));
        }
    }

    /** No Service stays in a pool that it asks to leave, and one is pending only if others have all that it could get. */
    private static void assertOnlyExcessWaits(int seed, List<Move> moves, SimulatedCluster cluster) {
        List<String> used = moves.stream()
                .flatMap(move -> cluster.ips(move.service()).stream())
                .toList();
        for (Move move : moves) {
            List<String> pool = List.of("192.0.2." + (move.to() + 1) + 1, "192.0.2." + (move.to() + 1) + 2);
            List<String> ips = cluster.ips(move.service());
            assertTrue(pool.containsAll(ips), "seed " + seed);
            assertTrue(
                    !ips.isEmpty() || used.containsAll(move.ip().isEmpty() ? pool : List.of(move.ip())),
                    "seed " + seed);
        }
    }

    private static TestService service(Random random) {
        return svc("s" + random.nextInt(Integer.MAX_VALUE)).created(random.nextInt(100));
    }

    private static SimulatedCluster run(List<Move> moves, int poolSize, Random random) {
        SimulatedCluster cluster = new SimulatedCluster(true);
        cluster.setPools(IntStream.range(0, 3)
                .mapToObj(i -> pool("pool-" + i, "192.0.2.%d1-192.0.2.%d%d".formatted(i + 1, i + 1, poolSize)))
                .toArray(IPAddressPool[]::new));
        moves.forEach(move -> cluster.apply(move.in(move.from())));
        List<Move> edits = new ArrayList<>(moves);
        Collections.shuffle(edits, random);
        cluster.shuffle(random.nextLong());
        if (random.nextBoolean()) {
            cluster.hold(Delay.SERVICE_WATCH);
        }
        edits.forEach(move -> cluster.apply(move.in(move.to()).requests(move.ip())));
        cluster.settle();
        return cluster;
    }

    private static void assertAllArrive(int seed, List<Move> moves, SimulatedCluster cluster) {
        assertEquals(
                moves.stream()
                        .map(move -> List.of("192.0.2." + (move.to() + 1)))
                        .toList(),
                moves.stream()
                        .map(move -> cluster.ips(move.service()).stream()
                                .map(ip -> ip.substring(0, ip.length() - 1))
                                .toList())
                        .toList(),
                "seed " + seed);
    }
}
