package dev.metallbj.speaker.layer2.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.membership.meta.Holding;
import dev.metallbj.speaker.membership.meta.Holding.Standing;
import dev.metallbj.speaker.membership.meta.Holding.Tenure;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that all copies of the holdings become correct after seeded histories with restarts, membership changes and
 * lost, repeated and reordered reports. {@code -Dfuzz.inputs=N} sets the total number of steps.
 */
final class HoldingSyncFuzzTest {
    private static final int INPUTS = Integer.getInteger("fuzz.inputs", 10_000);
    private static final long SEED = Long.getLong("fuzz.seed", 71);
    private static final int STEPS = 50;
    private static final List<String> NODES = List.of("a", "b", "c");
    private static final List<IpAddress> IPS = IntStream.range(1, 6)
            .mapToObj(number -> IpAddress.parse("192.0.2." + number))
            .toList();

    /** The longest delay of a report, a timeout, and the retry interval for an unresponsive speaker. */
    private static final Duration SETTLING_PERIOD = Duration.ofSeconds(12);

    private record Key(String node, IpAddress ip) {}

    @Test
    void theCopiesConvergeWhenTheNetworkRecovers() {
        for (long seed = SEED; seed < SEED + INPUTS / STEPS; seed++) {
            SyncGroup group = new SyncGroup(NODES.toArray(String[]::new));
            Map<Key, Holding> held = disturb(group, new Random(seed));

            group.network = SyncGroup.RELIABLE;
            NODES.forEach(node -> group.setLive(node, NODES));
            group.run(SETTLING_PERIOD);

            for (String node : NODES) {
                assertCorrectCopies(group.speaker(node), node, held, "seed " + seed + ", speaker " + node);
            }
        }
    }

    /** Runs one history and returns the holdings at its end. */
    private static Map<Key, Holding> disturb(SyncGroup group, Random random) {
        Map<Key, Holding> held = new HashMap<>();
        for (int step = 0; step < STEPS; step++) {
            Key key = new Key(NODES.get(random.nextInt(NODES.size())), IPS.get(random.nextInt(IPS.size())));
            switch (random.nextInt(12)) {
                case 0 -> {
                    group.restart(key.node());
                    held.keySet().removeIf(each -> each.node().equals(key.node()));
                }
                case 1 ->
                    group.setLive(
                            key.node(),
                            NODES.stream().filter(_ -> random.nextInt(4) > 0).toList());
                case 2, 3 -> disturbNetwork(group, random);
                case 4, 5, 6 -> held.remove(key);
                default -> held.put(key, new Holding(Standing.ELECTED, Tenure.INITIAL, step, Optional.empty()));
            }
            group.speaker(key.node()).hold(key.ip(), Optional.ofNullable(held.get(key)));
            group.run(Duration.ofMillis(random.nextInt(random.nextInt(20) == 0 ? 3_000 : 100)));
        }
        return held;
    }

    private static void disturbNetwork(SyncGroup group, Random random) {
        double loss = random.nextBoolean() ? 0 : random.nextDouble(1.2);
        int maxDelay = random.nextBoolean() ? 20 : 3_000;
        group.network =
                _ -> Stream.generate(() -> Duration.ofMillis(random.nextInt(random.nextInt(4) == 0 ? maxDelay : 20)))
                        .limit(random.nextDouble() < loss ? 0 : random.nextInt(20) == 0 ? 2 : 1)
                        .toList();
    }

    private static void assertCorrectCopies(HoldingSync speaker, String self, Map<Key, Holding> held, String context) {
        List<String> others = NODES.stream().filter(node -> !node.equals(self)).toList();
        others.forEach(node -> assertEquals(Knowledge.CURRENT, speaker.knowledge(node), context));
        for (IpAddress ip : IPS) {
            Set<Holder> expected = others.stream()
                    .flatMap(node ->
                            Stream.ofNullable(held.get(new Key(node, ip))).map(holding -> new Holder(node, holding)))
                    .collect(Collectors.toSet());
            assertEquals(expected, Set.copyOf(speaker.holders(ip)), context + ", " + ip);
        }
    }
}
