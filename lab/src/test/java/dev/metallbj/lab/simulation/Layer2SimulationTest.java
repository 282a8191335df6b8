package dev.metallbj.lab.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpFamily;
import dev.metallbj.lab.simulation.fault.FaultKind;
import dev.metallbj.lab.simulation.fault.Plan;
import dev.metallbj.lab.simulation.fault.RandomPlan;
import dev.metallbj.lab.simulation.fault.RolloutPlan;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The part of the layer 2 simulation that {@code make check} runs: the scenarios, a sample of the catalog and the first seeds. */
@Tag("long")
class Layer2SimulationTest {

    private static final int RANDOM_SEEDS = 50;
    private static final int ROLLOUT_SEEDS = 30;

    @ParameterizedTest
    @EnumSource(Scenario.class)
    void scenarioKeepsTheInvariants(Scenario scenario) {
        for (IpFamily family : IpFamily.values()) {
            Outcome outcome = scenario.run(family);
            assertTrue(outcome.violation().isEmpty(), () -> scenario + " " + outcome);
        }
    }

    /** Depending on the timing of gossip, the grace period after the stall delays this failover. */
    @ParameterizedTest
    @ValueSource(longs = {2, 3, 4, 5, 6, 7, 8, 9})
    void aFailureSoonAfterASwitchStallKeepsItsLimitWithOtherSeeds(long seed) {
        Outcome outcome = Scenario.FAILURE_SOON_AFTER_SWITCH_STALL.run(IpFamily.IPV4, seed);
        assertTrue(outcome.violation().isEmpty(), outcome::toString);
    }

    @ParameterizedTest
    @MethodSource("catalogSample")
    void catalogPlanIsBoundedByMetalLb(Plan plan) {
        Outcome outcome = History.runStrict(plan);
        assertFalse(AcceptedFailures.hasNewViolation(outcome), outcome::toString);
    }

    static List<Plan> catalogSample() {
        return Catalog.sample();
    }

    @ParameterizedTest
    @MethodSource("dev.metallbj.lab.simulation.AcceptedFailures#plans")
    void acceptedFailureIsNoWorseThanRecorded(Plan plan) {
        Outcome outcome = History.replay(plan);
        assertFalse(AcceptedFailures.hasNewViolation(outcome), () -> AcceptedFailures.format(outcome) + "\n" + outcome);
    }

    @Test
    void randomHistoriesSettleWithoutErrorsOrLongOutages() {
        Summary summary = new Summary();
        for (long seed = 1; seed <= RANDOM_SEEDS; seed++) {
            summary.add(History.runRandom(RandomPlan.of(seed, RandomPlan.DEFAULT_KINDS)));
        }
        assertEquals(List.of(), summary.failures(), summary::report);
    }

    @ParameterizedTest
    @MethodSource("rolloutSample")
    void aRollingUpdateAfterAFailoverMovesNoIp(Plan plan) {
        Outcome outcome = History.runRollout(plan);
        assertTrue(outcome.violation().isEmpty(), outcome::toString);
    }

    static List<Plan> rolloutSample() {
        return LongStream.rangeClosed(1, ROLLOUT_SEEDS)
                .mapToObj(RolloutPlan::of)
                .toList();
    }

    @Test
    void everyPlanCanBeReadFromItsText() {
        for (long seed = 1; seed <= 2_000; seed++) {
            Plan plan = RandomPlan.of(seed, List.of(FaultKind.values()));
            assertEquals(plan, Plan.parse(plan.toString()));
        }
    }

    @Test
    void aPlanReplaysExactly() {
        for (long seed = 1; seed <= 3; seed++) {
            Plan plan = RandomPlan.of(seed, RandomPlan.DEFAULT_KINDS);
            assertEquals(
                    History.runRandom(plan).timeline().lines(),
                    History.runRandom(Plan.parse(plan.toString())).timeline().lines());
        }
    }
}
