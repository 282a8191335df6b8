package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.Views.pool;
import static dev.metallbj.controller.service.plan.Views.svc;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.service.plan.Plan;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.AssignedCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What users are told past the limits of docs/reference/operations.md, and that it has room where it is told. */
class PastLimitsTest {
    private static final int POOLS = 1_000;

    private final Allocator allocator = new Allocator();
    private final ServicePlanner planner = new ServicePlanner(allocator, "");

    @Test
    void aServiceHasOneAddressOfEachFamily() {
        allocator.setPools(List.of(pool("p", "192.0.2.0/28")), Map.of());
        Plan plan = planner.plan(svc("greedy")
                .annotated(Map.of("metallb.io/loadBalancerIPs", "192.0.2.1,192.0.2.2,192.0.2.3"))
                .view());

        AssignedCondition told = plan.write().orElseThrow().condition().orElseThrow();
        assertEquals("Invalid", told.reason());
        assertTrue(told.message().contains("at most one address of each family"), told.message());
        assertTrue(plan.after().isEmpty());
    }

    @Test
    void aThousandFullPoolsAreToldInOneMessageThatHasRoomInStatusAndEvent() {
        String longest = "p".repeat(249);
        List<Pool> pools = new ArrayList<>();
        for (int i = 0; i < POOLS; i++) {
            pools.add(pool("%s%04d".formatted(longest, i), "198.19." + i / 250 + "." + i % 250 + "/32"));
        }
        allocator.setPools(pools, Map.of());
        for (int i = 0; i < POOLS; i++) {
            planner.plan(svc("holder-" + i).view());
        }
        Plan plan = planner.plan(svc("late").view());

        AssignedCondition told = plan.write().orElseThrow().condition().orElseThrow();
        assertEquals("Exhausted", told.reason());
        assertTrue(told.message().length() <= 1_000, told.message());
        assertTrue(told.message().contains("and 998 more pools. Add addresses to a pool"), told.message());
        assertEquals(1, plan.events().size());
        assertTrue(plan.events().getFirst().message().length() <= 1_024);
    }
}
