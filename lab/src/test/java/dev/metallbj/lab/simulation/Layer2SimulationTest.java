package dev.metallbj.lab.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpFamily;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The part of the layer 2 simulation that {@code make check} runs: fixed seeds, for about 30 s. */
class Layer2SimulationTest {
    private static final int SCENARIO_SEEDS = 2;
    private static final int RANDOM_SEEDS = 50;

    /**
     * Each found a distinct fault. A change to {@link RandomHistory} or {@link FaultKind} gives them other histories.
     */
    private static final List<Long> REGRESSION_SEEDS = List.of(
            760L, 1088L, 1134L, 1157L, 1195L, 1338L, 1423L, 1428L, 1445L, 1466L, 2354L, 3285L, 5235L, 5249L, 6275L,
            6836L, 8553L, 8793L, 10552L, 10556L, 11209L, 11231L, 11370L, 11458L, 11551L, 11642L, 11750L, 11938L, 12277L,
            12929L, 13033L, 13408L, 13622L, 16503L, 16762L, 18135L, 18875L, 19597L, 20062L, 20156L, 20321L, 21203L,
            21812L, 22020L, 22783L, 28832L, 31710L, 34192L, 50875L);

    @ParameterizedTest
    @EnumSource(Scenario.class)
    void scenarioKeepsTheInvariants(Scenario scenario) {
        for (IpFamily family : IpFamily.values()) {
            for (long seed = 1; seed <= SCENARIO_SEEDS; seed++) {
                Outcome outcome = scenario.run(family, seed);
                assertTrue(outcome.violation().isEmpty(), () -> scenario + " " + outcome);
            }
        }
    }

    @Test
    void randomHistoriesKeepTheInvariants() {
        Summary summary = new Summary();
        for (long seed = 1; seed <= RANDOM_SEEDS; seed++) {
            summary.add(RandomHistory.run(seed, List.of(FaultKind.values())));
        }
        REGRESSION_SEEDS.forEach(seed -> summary.add(RandomHistory.run(seed, List.of(FaultKind.values()))));
        assertEquals(0, summary.failures(), summary::toString);
    }

    @Test
    void aSeedReplaysExactly() {
        for (long seed = 1; seed <= 3; seed++) {
            List<FaultKind> kinds = List.of(FaultKind.values());
            assertEquals(
                    RandomHistory.run(seed, kinds).timeline().lines(),
                    RandomHistory.run(seed, kinds).timeline().lines());
        }
    }
}
