package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.Step.REQUESTED_IPS;
import static dev.metallbj.controller.service.Step.SHARING_KEY;
import static dev.metallbj.controller.service.Step.SHORT_WAIT;
import static dev.metallbj.controller.service.Step.applyPool;
import static dev.metallbj.controller.service.Step.createService;
import static dev.metallbj.controller.service.Step.key;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.service.FakeServiceStore.Spec;
import dev.metallbj.controller.service.request.AssignedCondition;
import dev.metallbj.controller.service.request.ServiceViews;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The cluster, steps and assertions of tests that run a short history with a known result. */
abstract class ScenarioFixture {
    static final Step ONE_IP = applyPool("p", "192.0.2.1/32");
    static final Step TWO_IPS = applyPool("p", "192.0.2.1-192.0.2.2");
    static final Step DUAL_STACK = applyPool("p", "192.0.2.1-192.0.2.2", "2001:db8::/127");
    static final Step OVERLAPPING_POOL = applyPool("dns", "192.0.2.2/32");
    static final Step MALFORMED_POOL = applyPool("typo", "192.0.2.90");
    static final Step RESERVED_POOL = applyPool("public", false, List.of("192.0.2.9/32"));

    final SimulatedCluster cluster = new SimulatedCluster(true);

    static Step sharing(String name, int port) {
        return createService(name, Map.of(SHARING_KEY, "k1"), Spec.DEFAULT.withPorts(List.of(port)));
    }

    static Step sharingDualStack(String name, int port) {
        return createService(
                name,
                Map.of(SHARING_KEY, "k1"),
                Spec.DEFAULT.withPorts(List.of(port)).withFamilyPolicy("PreferDualStack"));
    }

    static Step requesting(String name, int lastOctet) {
        return createService(name, Map.of(REQUESTED_IPS, "192.0.2." + lastOctet), Spec.DEFAULT);
    }

    /** The pools that exist before the first Service have settled. */
    void run(Step... steps) {
        for (Step step : steps) {
            step.applyTo(cluster);
            if (cluster.services.revision() == 0) {
                SHORT_WAIT.applyTo(cluster);
            }
        }
    }

    /** Compares the last octet of each Service's IP. */
    void assertIps(String expected) {
        assertEquals(
                expected,
                cluster.keys().stream()
                        .map(key -> key.name() + "=" + abbreviate(cluster.services.ips(key)))
                        .collect(Collectors.joining(" ")));
    }

    /** Compares the IPs of the Service's writes that are in flight or got no response. */
    void assertUnconfirmed(String service, String expected) {
        var stored = ServiceViews.of(cluster.services.get(key(service)).orElseThrow());
        assertEquals(expected, abbreviate(cluster.loop().writes().sentIps(stored)));
    }

    static String abbreviate(List<String> ips) {
        return String.join(",", ips).replace("192.0.2.", "");
    }

    void assertWaitsForPool(String service, String pool) {
        AssignedCondition condition = cluster.services.condition(key(service));
        assertEquals("InvalidConfiguration", condition.reason());
        assertTrue(condition.message().contains(pool), condition::message);
        assertTrue(
                cluster.events.stream()
                        .anyMatch(event ->
                                event.toString().matches(service + " Warning AllocationFailed: .*" + pool + ".*")),
                cluster.events::toString);
    }
}
