package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.election.RuleNegotiation.JavaSpeaker;
import dev.metallbj.election.RuleNegotiation.MetalLbSpeaker;
import dev.metallbj.election.RuleNegotiation.NegotiatedRules;
import dev.metallbj.election.RuleNegotiation.Peer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Runs seeded random histories in which speakers of mixed versions join and leave. All speakers see each change at
 * once.
 */
final class RuleNegotiationHistoryTest {
    private static final int HISTORIES = 300;
    private static final int STEPS = 60;
    private static final long SECOND = 1_000_000_000L;
    private static final List<String> VERSIONS = List.of("v0.14.9", "v0.15.3", "v0.16.1", "", "v0.17.0");

    /** A speaker of this project. Like a real one, it reports the newest set until it meets another speaker. */
    private static final class Speaker {
        private final int newest;
        private final long joinedAt;
        private final RuleNegotiation rules;
        private NegotiatedRules inForce;

        Speaker(int newest, long joinedAt) {
            this.newest = newest;
            this.joinedAt = joinedAt;
            this.rules = new RuleNegotiation(newest);
            this.inForce = rules.decide(joinedAt, joinedAt, Map.of());
        }
    }

    /** All live speakers. */
    private static final class Population {
        private final Map<String, Speaker> ours = new TreeMap<>();
        private final Map<String, MetalLbSpeaker> metalLbSpeakers = new TreeMap<>();
        private long now;
        private int rounds;

        /** Lets every speaker decide and see the other results, until no result changes. */
        void settle() {
            boolean moved = true;
            for (rounds = 0; moved; rounds++) {
                assertTrue(rounds < 10, "the negotiation does not converge");
                moved = false;
                for (String name : ours.keySet()) {
                    Speaker speaker = ours.get(name);
                    NegotiatedRules before = speaker.inForce;
                    speaker.inForce = speaker.rules.decide(now, speaker.joinedAt, othersThan(name));
                    moved |= !before.equals(speaker.inForce);
                }
            }
        }

        Map<String, Peer> othersThan(String name) {
            Map<String, Peer> others = new HashMap<>(metalLbSpeakers);
            ours.forEach(
                    (node, speaker) -> others.put(node, new JavaSpeaker(speaker.newest, speaker.inForce.number())));
            others.remove(name);
            return others;
        }

        /** Returns the highest rule set that all live speakers support. */
        int common() {
            return metalLbSpeakers.isEmpty()
                    ? ours.values().stream().mapToInt(one -> one.newest).min().orElse(0)
                    : 0;
        }

        /** Returns the earliest time at which a speaker needs to decide again. */
        long nextDeadline() {
            return ours.values().stream()
                    .mapToLong(one -> one.inForce.recheckAt())
                    .min()
                    .orElse(RuleNegotiation.NEVER);
        }
    }

    @Test
    void allSpeakersUseTheSameSupportedRuleSet() {
        int mixed = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            Population population = new Population();
            population.now = random.nextLong() >> 8;
            for (int step = 0; step < STEPS; step++) {
                advance(population, random);
                change(population, random);
                population.settle();
                check(population, seed, step);
                mixed += population.ours.size() > 1 && population.common() < 3 ? 1 : 0;
            }
        }
        assertTrue(mixed > HISTORIES * STEPS / 4, "too few groups with mixed versions: " + mixed);
    }

    @Test
    void theHighestCommonSetAppliesTenSecondsAfterTheLastChange() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            Population population = new Population();
            for (int step = 0; step < 20; step++) {
                advance(population, random);
                change(population, random);
                population.settle();
            }
            long quiet = population.now + RuleNegotiation.HOLD_NANOS;
            // Decide only at the requested deadlines, because the result must not depend on extra calls.
            while (population.nextDeadline() <= quiet) {
                population.now = population.nextDeadline();
                population.settle();
            }
            int expected = population.common();
            int fixed = seed;
            population.ours.forEach((name, speaker) ->
                    assertEquals(expected, speaker.inForce.number(), () -> "seed " + fixed + ": " + name));
        }
    }

    private static void check(Population population, int seed, int step) {
        List<Integer> numbers = new ArrayList<>();
        population.ours.forEach((name, speaker) -> numbers.add(speaker.inForce.number()));
        assertTrue(
                numbers.stream().distinct().count() <= 1,
                () -> "seed " + seed + " step " + step + ": numbers in use " + numbers);
        assertTrue(
                numbers.stream().allMatch(number -> number <= population.common()),
                () -> "seed " + seed + " step " + step + ": " + numbers + ", but a speaker supports only "
                        + population.common());
        population
                .metalLbSpeakers
                .values()
                .forEach(metalLb -> population.ours.values().forEach(speaker -> {
                    List<RuleSet> byAge = List.of(RuleSet.CLASSIC_0_15, RuleSet.CLASSIC_0_16, RuleSet.CLASSIC);
                    int allowed = byAge.indexOf(RuleLevel.rules(RuleLevel.ofVersion(metalLb.version())));
                    int used = byAge.indexOf(speaker.inForce.rules());
                    assertTrue(used >= 0 && used <= allowed, () -> "seed " + seed + " step " + step + ": " + metalLb);
                }));
    }

    /** Advances the clock and handles all deadlines on the way. Most changes are apart in time, as in a rollout. */
    private static void advance(Population population, Random random) {
        long until = population.now + (random.nextInt(4) == 0 ? 0 : (long) (random.nextDouble() * 8 * SECOND));
        while (population.nextDeadline() <= until) {
            population.now = population.nextDeadline();
            population.settle();
        }
        population.now = until;
    }

    private static void change(Population population, Random random) {
        String node = "node-" + random.nextInt(6);
        boolean gone = population.ours.remove(node) != null || population.metalLbSpeakers.remove(node) != null;
        if (gone && random.nextInt(4) > 0) {
            return;
        }
        if (gone) {
            // All speakers see that it left before it rejoins.
            population.settle();
        }
        if (random.nextInt(3) == 0) {
            population.metalLbSpeakers.put(node, new MetalLbSpeaker(VERSIONS.get(random.nextInt(VERSIONS.size()))));
        } else {
            population.ours.put(node, new Speaker(1 + random.nextInt(3), population.now));
        }
    }
}
