package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.TestPools.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.AssignedCondition;
import java.time.Duration;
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

    private final SimulatedCluster cluster = new SimulatedCluster(true);
    private final FakeServiceStore services = cluster.services;

    @Test
    void servicesWaitForOneSharedCheckAndFollowItsResult() {
        cluster.pass(Duration.ofHours(1));
        assertEquals(1, cluster.legacyConfigChecks, "no check is repeated while no Service is pending");

        cluster.legacyConfigMap = Optional.of("metallb-system/config");
        ServiceKey web = services.create("web", 1, Map.of());
        ServiceKey api = services.create("api", 2, Map.of());
        cluster.restart();
        cluster.run();
        assertEquals(2, cluster.legacyConfigChecks);
        assertEquals(Map.of(web, 1, api, 1), services.takeWrites());
        assertEquals(new AssignedCondition(false, "NoPools", HINT), services.condition(web));
        assertEquals(
                "web Warning AllocationFailed: Failed to allocate IP for \"shop/web\": " + HINT,
                cluster.takeEvents().stream().sorted().toList().getLast());

        cluster.legacyConfigMap = Optional.empty();
        cluster.pass(Duration.ofSeconds(2));
        assertEquals(
                NO_POOL + "Create one in the controller's namespace.",
                services.condition(api).message());
    }

    @Test
    void checksBackOffAndEndWhenAPoolExists() {
        services.create("web", 1, Map.of());
        cluster.pass(Duration.ofSeconds(60));
        assertEquals(5, cluster.legacyConfigChecks, "after 0, 4, 12, 28 and 60 s");
        cluster.setPools(pool("green", "192.0.2.1/32"));
        cluster.pass(Duration.ofHours(1));
        assertEquals(6, cluster.legacyConfigChecks, "only the check that was already scheduled");
    }
}
