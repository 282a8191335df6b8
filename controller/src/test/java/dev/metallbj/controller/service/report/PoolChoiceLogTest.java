package dev.metallbj.controller.service.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.allocator.Allocator;
import dev.metallbj.controller.service.plan.PlanFixtures;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.ServiceView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PoolChoiceLogTest {
    private final Allocator allocator = new Allocator();
    private final ServicePlanner planner = new ServicePlanner(allocator, "", Duration.ZERO);

    @Test
    void explainsWhyAPoolWasChosenAndOthersWereSkipped() {
        allocator.setPools(
                List.of(PlanFixtures.onlyOnRequest("a", "203.0.113.0/28"), PlanFixtures.pool("b", "192.0.2.0/28")),
                Map.of());
        assertEquals(
                List.of("a (skipped: autoAssign is false)", "b"),
                allocator.describePoolOrder(PlanFixtures.svc("web").view().allocationRequest()));
        assertEquals("this is the first pool that has free IPs of the Service's families", reason("new", Map.of()));
        assertEquals("the Service requests this pool", reason("pool", Map.of("metallb.io/address-pool", "a")));
        assertEquals(
                "the Service requests IPs of this pool",
                reason("ip", Map.of("metallb.io/loadBalancerIPs", "203.0.113.9")));
        assertEquals(
                "the Service has or had an IP of this pool",
                reason("restored", Map.of("metallb.io/address-history", "192.0.2.9")));
    }

    private String reason(String name, Map<String, String> annotations) {
        ServiceView service = PlanFixtures.svc(name).annotated(annotations).view();
        return PoolChoiceLog.reason(service, planner.plan(service, 0).after().orElseThrow(), allocator);
    }
}
