package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.AssignedCondition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests when the loop checks for the legacy ConfigMap, and the hint that pending Services get. */
class LegacyConfigHintTest {
    private static final String NO_POOL = "no available IPs: there is no IPAddressPool. ";
    private static final String HINT = NO_POOL + "The ConfigMap metallb-system/config uses the"
            + " configuration format of MetalLB before 0.13, which is not supported: create an"
            + " IPAddressPool for each of its address-pools, and an L2Advertisement or BGPAdvertisement"
            + " to announce them, in the same namespace.";

    private final FakeServiceStore services = new FakeServiceStore();
    private final SimulatedController controller = new SimulatedController(services, true);

    @Test
    void servicesWaitForOneSharedCheckAndFollowItsResult() {
        controller.pass(Duration.ofHours(1));
        assertEquals(1, controller.legacyConfigChecks(), "no check is repeated while no Service is pending");

        controller.setLegacyConfigMap(Optional.of("metallb-system/config"));
        ServiceKey web = services.create("web", 1, Map.of());
        ServiceKey api = services.create("api", 2, Map.of());
        controller.restart();
        assertEquals(2, controller.legacyConfigChecks());
        assertEquals(Map.of(web, 1, api, 1), services.takeWrites());
        assertEquals(new AssignedCondition(false, "NoPools", HINT), services.condition(web));
        assertEquals(
                "AllocationFailed: Failed to allocate IP for \"shop/web\": " + HINT,
                controller.takeEvents().getFirst());

        controller.setLegacyConfigMap(Optional.empty());
        controller.pass(Duration.ofSeconds(2));
        assertEquals(
                NO_POOL + "Create one in the controller's namespace.",
                services.condition(api).message());
    }

    @Test
    void checksBackOffAndEndWhenAPoolExists() {
        controller.changed(services.create("web", 1, Map.of()));
        controller.pass(Duration.ofSeconds(60));
        assertEquals(5, controller.legacyConfigChecks(), "after 0, 4, 12, 28 and 60 s");
        controller.setPools(List.of(pool("green", "192.0.2.1/32")));
        controller.pass(Duration.ofHours(1));
        assertEquals(6, controller.legacyConfigChecks(), "only the check that was already scheduled");
    }
}
