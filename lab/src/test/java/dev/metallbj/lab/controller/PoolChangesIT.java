package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.RequestCounts;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests which Service gets which IP while pools and requests change, and what pending Services cost after a crash. */
@Tag("api")
class PoolChangesIT {
    private static final String SHOP = "shop";
    private static final String PUBLIC_RANGE = "203.0.113.0/28";
    private static final List<String> FIVE = List.of("a", "b", "c", "d", "e");

    /** A Service keeps a forbidden or unwanted IP for half of this time. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    /** The report of a wait then stays visible for 6 s, which outlasts the controller's longest pause after a slow pass. */
    private static final Duration LONG_GRACE_PERIOD = Duration.ofSeconds(16);

    /** Long enough for the controller to act on each object of a change separately. */
    private static final Duration BETWEEN_OBJECTS = Duration.ofMillis(500);

    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.start();

    @BeforeEach
    void prepare() {
        cluster.createNamespace(SHOP);
        cluster.shortenTimers(GRACE_PERIOD);
    }

    @Test
    void aRenumberedPoolServesItsServiceBeforeAPendingOne() {
        cluster.applyPool("internal", "192.0.2.1/32");
        runWithIngress();
        cluster.create(SHOP, "another");
        awaitCondition("another", "False Exhausted");

        cluster.applyPool("internal", "192.0.2.2/32");

        cluster.awaitIps(SHOP, "ingress", "192.0.2.2");
        assertEquals(List.of(), cluster.ips(SHOP, "another"));
    }

    @Test
    void aRenumberedPoolServesItsServiceBeforeANewOne() {
        cluster.shortenTimers(LONG_GRACE_PERIOD);
        cluster.applyPool("internal", "192.0.2.1/32");
        cluster.applyPool("public", PUBLIC_RANGE);
        runWithIngress();

        cluster.applyPool("internal", "192.0.2.2/32");
        awaitCondition("ingress", "True AddressRemoved");
        cluster.create(SHOP, "another");

        cluster.awaitIps(SHOP, "ingress", "192.0.2.2");
        cluster.awaitIps(SHOP, "another", "203.0.113.0");
    }

    @Test
    void anUnmetRequestReleasesTheIpOnlyToLeaveItsPoolOrForAnotherService() {
        cluster.applyPool("internal", "192.0.2.1/32");
        cluster.applyPool("public", PUBLIC_RANGE);
        runWithIngress();
        for (String name : List.of("admin", "old", "typo")) {
            cluster.create(SHOP, name);
            cluster.awaitAssigned(SHOP, name);
        }

        cluster.setAnnotations(SHOP, "typo", Map.of("metallb.io/address-pool", "missing"));
        cluster.setAnnotations(SHOP, "old", Map.of("metallb.io/loadBalancerIPs", "203.0.113.2"));
        cluster.create(SHOP, "successor", annotated("loadBalancerIPs", "203.0.113.1"));
        cluster.setAnnotations(SHOP, "admin", Map.of("metallb.io/address-pool", "internal"));

        awaitCondition("admin", "False Exhausted");
        assertEquals(List.of("203.0.113.0"), cluster.ips(SHOP, "admin"));
        cluster.awaitIps(SHOP, "admin");
        cluster.awaitIps(SHOP, "successor", "203.0.113.1");
        awaitCondition("typo", "False UnknownPool");
        assertEquals(List.of("203.0.113.2"), cluster.ips(SHOP, "typo"));
    }

    @Test
    void anOpenPoolThatComesFirstInAManifestGetsNoServiceOfTheNextPool() {
        cluster.useProductionTimers();
        cluster.runController();
        createFivePending();

        cluster.applyPool("public", PUBLIC_RANGE);
        Await.pause(BETWEEN_OBJECTS);
        applyTeamPool(SHOP);

        assertFiveAreInTheTeamPool();
    }

    @Test
    void anOpenPoolThatComesFirstInTheChartValuesGetsNoServiceOfTheNextPool() {
        cluster.useProductionTimers();
        cluster.applyValues(Map.of());
        cluster.runController("--objects-configmap=values");
        createFivePending();

        apply("""
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: values}
                data:
                  objects.json: |
                    [{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "public"},
                      "spec": {"addresses": ["%s"]}}, %s]
                """.formatted(PUBLIC_RANGE, teamPool(SHOP)));

        assertFiveAreInTheTeamPool();
    }

    @Test
    void aMistypedNamespaceThatIsCorrectedInTimeMovesNoService() {
        cluster.shortenTimers(LONG_GRACE_PERIOD);
        applyTeamPool(SHOP);
        cluster.applyPool("public", PUBLIC_RANGE);
        runWithIngress();

        applyTeamPool("shpo");
        awaitCondition("ingress", "True NamespaceExcluded");
        applyTeamPool(SHOP);

        awaitCondition("ingress", "True Assigned");
        assertFalse(Await.until(
                LONG_GRACE_PERIOD.dividedBy(2),
                () -> !cluster.ips(SHOP, "ingress").equals(List.of("192.0.2.1"))));
    }

    @Test
    void aServiceThatIsCreatedDuringARenameGetsTheRenamedPool() {
        cluster.useProductionTimers();
        cluster.applyPool("internal", "192.0.2.1-192.0.2.9");
        cluster.applyPool("public", PUBLIC_RANGE);
        runWithIngress();

        cluster.deletePool("internal");
        cluster.awaitNoPool("internal");
        cluster.create(SHOP, "another");
        Await.pause(BETWEEN_OBJECTS);
        cluster.applyPool("lan", "192.0.2.1-192.0.2.9");

        cluster.awaitIps(SHOP, "another", "192.0.2.2");
        assertEquals(List.of("192.0.2.1"), cluster.ips(SHOP, "ingress"));
    }

    @Test
    void aCrashCostsEachPendingServiceOneWriteAndNoEvent() {
        List<String> pending =
                IntStream.range(0, 20).mapToObj(i -> "pending-" + i).toList();
        cluster.applyPool("internal", "192.0.2.1/32");
        cluster.applyPool("public", PUBLIC_RANGE);
        runWithIngress();
        pending.forEach(name -> cluster.create(SHOP, name, annotated("address-pool", "internal")));
        pending.forEach(name -> cluster.awaitEvent(SHOP, name, "AllocationFailed"));
        cluster.stopController();
        apply("""
                {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: %s},
                 spec: {holderIdentity: crashed, leaseDurationSeconds: 1}}
                """.formatted(ControllerCluster.LEASE));
        RequestCounts before = cluster.server().requests();

        cluster.runController();
        for (String name : List.of("first", "second")) {
            cluster.create(SHOP, name);
            cluster.awaitEvent(SHOP, name, "IPAllocated");
        }

        long writes = Await.settled(
                Duration.ofSeconds(2),
                ControllerCluster.TIMEOUT,
                () -> cluster.server().requests().since(before).writes("services", "status"));
        // The new Services get their IPs, and the first one may also report its wait for the confirmations.
        assertTrue(writes >= pending.size() + 2 && writes <= pending.size() + 3, writes + " status writes");
        for (String name : pending) {
            List<String> events = cluster.events(SHOP, name);
            assertTrue(events.size() == 1 && events.getFirst().endsWith(" x1"), events::toString);
        }
    }

    private void runWithIngress() {
        cluster.runController();
        cluster.create(SHOP, "ingress");
        cluster.awaitIps(SHOP, "ingress", "192.0.2.1");
    }

    private void createFivePending() {
        FIVE.forEach(name -> cluster.create(SHOP, name));
        FIVE.forEach(name -> awaitCondition(name, "False NoPools"));
    }

    private void assertFiveAreInTheTeamPool() {
        for (String name : FIVE) {
            cluster.awaitAssigned(SHOP, name);
            assertEquals("team", cluster.poolOf(SHOP, name), name);
        }
    }

    private void applyTeamPool(String namespace) {
        apply(teamPool(namespace));
    }

    private static String teamPool(String namespace) {
        return """
                {"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "team"}, \
                "spec": {"addresses": ["192.0.2.1-192.0.2.9"], "serviceAllocation": {"namespaces": ["%s"]}}}""".formatted(namespace);
    }

    private void apply(String manifest) {
        cluster.server().manifests().applyText(manifest, SYSTEM, Map.of());
    }

    private void awaitCondition(String name, String statusAndReason) {
        await(
                name + " has the condition " + statusAndReason,
                () -> cluster.get(SHOP, name).getStatus().getConditions().stream()
                        .filter(condition -> condition.getType().equals("metallb.io/Assigned"))
                        .anyMatch(condition ->
                                statusAndReason.equals(condition.getStatus() + " " + condition.getReason())));
    }
}
