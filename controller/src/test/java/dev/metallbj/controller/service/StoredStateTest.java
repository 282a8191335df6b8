package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.PlanFixtures.onlyOnRequest;
import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.runtime.kubernetes.model.Service;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the time limits of restores and repeated writes, and data that version 0.2.0 stored. */
class StoredStateTest {
    private static final Pool ALPHA = pool("alpha", "198.51.100.10-198.51.100.20");
    private static final Pool BETA = pool("beta", "198.51.100.30-198.51.100.40");

    private final FakeServiceStore services = new FakeServiceStore();
    private SimulatedController controller = new SimulatedController(services, true);

    @Test
    void aRestoredServiceWaitsThirtySecondsAfterTheLastNewPool() {
        ServiceKey web = restore("web", "beta", "198.51.100.33");
        controller.pass(Duration.ofHours(1));
        services.takeWrites();
        controller.setPools(List.of(ALPHA));
        controller.pass(Duration.ofSeconds(20));
        controller.setPools(List.of(ALPHA, pool("gamma", "192.0.2.0/28")));
        controller.pass(Duration.ofSeconds(28));
        assertEquals(Map.of(), services.takeWrites());

        controller.pass(Duration.ofSeconds(2));
        assertEquals(Map.of(web, 1), services.takeWrites());
        assertEquals(
                Optional.of("198.51.100.10,198.51.100.33"), services.state(web).history());
    }

    @Test
    void aRestoredServiceDoesNotWaitForARenamedOrRenumberedPool() {
        controller.setPools(List.of(ALPHA));
        controller.pass(Duration.ofMinutes(1));
        assertEquals(List.of("198.51.100.13"), services.ips(restore("renamed", "old", "198.51.100.13")));
        assertEquals(List.of("198.51.100.10"), services.ips(restore("renumbered", "alpha", "192.0.2.1")));
    }

    @Test
    void aServiceThatLostAllPoolsWaitsFiveSecondsForItsOwn() {
        controller.setPools(List.of(BETA));
        ServiceKey web = create("web", Map.of());
        controller.setPools(List.of());
        controller.pass(Duration.ofMinutes(1));
        controller.setPools(List.of(ALPHA));
        controller.pass(Duration.ofSeconds(4));
        controller.setPools(List.of(ALPHA, BETA));
        assertEquals(List.of("198.51.100.30"), services.ips(web));

        controller.setPools(List.of());
        controller.pass(Duration.ofMinutes(1));
        controller.setPools(List.of(ALPHA));
        controller.pass(Duration.ofSeconds(5));
        assertEquals(List.of("198.51.100.10"), services.ips(web));
    }

    @Test
    void anIpThatVersion020ReleasedDoesNotReturnFromAReservedPool() {
        controller.setPools(List.of(ALPHA, onlyOnRequest("public", "203.0.113.0/28")));
        ServiceKey admin = services.create("admin", 1, Map.of(Service.ADDRESS_HISTORY, "203.0.113.1,for=shop/admin"));
        services.setSpec(admin, "ClusterIP", "SingleStack");
        controller.restart();
        services.setSpec(admin, "LoadBalancer", "SingleStack");
        controller.changed(admin);
        assertEquals(List.of("198.51.100.10"), services.ips(admin));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void replacedConditionsAreRestoredWithinALimitThatDelaysNoRequest(boolean annotationCopies) {
        controller = new SimulatedController(services, annotationCopies);
        controller.setPools(List.of(ALPHA));
        ServiceKey web = create("web", Map.of());
        controller.takeEvents();
        services.takeWrites();

        controller.afterEachWrite(_ -> services.removeConditions(web));
        services.removeConditions(web);
        controller.changed(web);
        controller.pass(Duration.ofSeconds(29));
        assertEquals(Map.of(web, 5), services.takeWrites());
        controller.pass(Duration.ofMinutes(10));
        assertEquals(Map.of(web, 20), services.takeWrites());
        List<String> events = controller.takeEvents();
        assertEquals(1, events.size(), events::toString);
        assertTrue(
                events.getFirst().matches("FieldsOverwritten: .*Assigned.*Home.*AddressHistory.*"), events::toString);

        Map<String, String> annotations = services.annotations(web);
        annotations.put("metallb.io/loadBalancerIPs", "198.51.100.17");
        services.annotate(web, annotations);
        controller.changed(web);
        assertEquals(List.of("198.51.100.17"), services.ips(web));

        controller.afterEachWrite(_ -> {});
        controller.pass(Duration.ofSeconds(30));
        StoredState state = services.state(web);
        assertEquals(Optional.of("198.51.100.17,198.51.100.10"), state.history());
        assertTrue(state.home().isPresent());
        assertTrue(services.condition(web).isComplete());
    }

    @Test
    void ipsThatDifferEachTimeAreCorrectedTwentyTimes() {
        controller.setPools(List.of(ALPHA));
        ServiceKey web = create("web", Map.of());
        services.takeWrites();
        for (int i = 0; i < 30; i++) {
            services.setIp(web, "2001:db8::" + (i + 1));
            controller.changed(web);
        }
        assertEquals(Map.of(web, 20), services.takeWrites());
        controller.pass(Duration.ofSeconds(30));
        assertEquals(List.of("198.51.100.10"), services.ips(web));
    }

    @Test
    void conditionsThatAreRemovedWhileNoControllerRunsAreRestoredFromTheCopies() {
        controller.setPools(List.of(ALPHA));
        ServiceKey web = create("web", Map.of());
        StoredState before = services.state(web);
        services.takeWrites();
        services.removeConditions(web);
        controller.restart();
        assertEquals(Map.of(web, 1), services.takeWrites());
        assertEquals(before, services.state(web));
        assertTrue(services.condition(web).isComplete());
    }

    private ServiceKey restore(String name, String pool, String ip) {
        return create(name, Map.of(ServiceAnnotations.ALLOCATED_FROM, pool, Service.ADDRESS_HISTORY, ip));
    }

    private ServiceKey create(String name, Map<String, String> annotations) {
        ServiceKey key = services.create(name, 1, annotations);
        controller.changed(key);
        return key;
    }
}
