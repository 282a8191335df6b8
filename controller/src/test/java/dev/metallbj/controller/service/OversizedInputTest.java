package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static dev.metallbj.controller.service.plan.PlanFixtures.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.AssignedCondition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks the messages for requests beyond the documented limits, and that they fit in a condition and an Event. */
class OversizedInputTest {
    private static final int POOLS = 1_000;

    private final Allocator allocator = new Allocator();
    private final ServicePlanner planner = new ServicePlanner(allocator, "", Duration.ZERO);

    @Test
    void aServiceHasOneAddressOfEachFamily() {
        allocator.setPools(List.of(pool("p", "192.0.2.0/28")), Map.of());
        Plan plan = planner.plan(
                svc("greedy")
                        .annotated(Map.of("metallb.io/loadBalancerIPs", "192.0.2.1,192.0.2.2,192.0.2.3"))
                        .view(),
                0);

        AssignedCondition condition = plan.write().orElseThrow().condition().orElseThrow();
        assertEquals("Invalid", condition.reason());
        assertTrue(condition.message().contains("at most one address of each family"), condition.message());
        assertTrue(plan.after().isEmpty());
    }

    @Test
    void theMessageForAThousandFullPoolsFitsInTheConditionAndTheEvent() {
        String longest = "p".repeat(249);
        List<Pool> pools = new ArrayList<>();
        for (int i = 0; i < POOLS; i++) {
            pools.add(pool("%s%04d".formatted(longest, i), "198.19." + i / 250 + "." + i % 250 + "/32"));
        }
        allocator.setPools(pools, Map.of());
        for (int i = 0; i < POOLS; i++) {
            planner.plan(svc("holder-" + i).view(), 0);
        }
        Plan plan = planner.plan(svc("late").view(), 0);

        AssignedCondition condition = plan.write().orElseThrow().condition().orElseThrow();
        assertEquals("Exhausted", condition.reason());
        assertTrue(condition.message().length() <= 1_000, condition.message());
        assertTrue(condition.message().contains("and 998 more pools. Add addresses of each"), condition.message());
        assertEquals(1, plan.events().size());
        assertTrue(plan.events().getFirst().message().length() <= 1_024);
    }
}
