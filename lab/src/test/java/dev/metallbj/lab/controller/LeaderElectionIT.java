package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SHORT_LEASE;
import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.ControllerCluster.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests leader election with two controllers and a real API server. A change of leader must not affect Services. */
@Tag("api")
class LeaderElectionIT {

    private static final Duration TAKEOVER_LIMIT = Duration.ofSeconds(2);
    private static final Duration DUPLICATE_LIMIT = Duration.ofSeconds(1);
    private static final String IN_USE = "metallb_allocator_addresses_in_use{pool=\"green\"}";

    @AutoClose
    private static ControllerCluster cluster;

    private static int number;
    private final List<Controller> running = new ArrayList<>();
    private String shop = "";

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
    }

    @BeforeEach
    void prepare() {
        shop = cluster.createNamespace("shop-" + ++number);
        cluster.applyPool("green", "192.0.2.8/29");
    }

    @AfterEach
    void removeAll() {
        running.forEach(Controller::close);
        cluster.client().services().inNamespace(shop).delete();
        cluster.client().leases().inNamespace(SYSTEM).delete();
        cluster.deletePool("green");
    }

    @Test
    void aStandbyTakesOverWithoutRewritingServices() throws Exception {
        Controller first = leader("first");
        List.of("a", "b", "c").forEach(name -> cluster.create(shop, name));
        cluster.awaitAssigned(shop, "a", "b");
        cluster.awaitIps(shop, "c", "192.0.2.10");
        Controller second = start("second", cluster.server().url());
        awaitReady(second);
        await("the metric counts the assigned IPs", () -> metric(first, IN_USE).equals(Optional.of(3L)));
        assertEquals(Optional.empty(), metric(second, IN_USE), "a standby exposes no allocator metrics");
        Map<String, String> before = cluster.resourceVersions();

        long begin = System.nanoTime();
        Thread stopping = Thread.ofPlatform().start(first::close);
        cluster.awaitLeader("second");
        Duration took = Duration.ofNanos(System.nanoTime() - begin);
        System.out.printf("from SIGTERM to the next leader: %d ms%n", took.toMillis());
        cluster.create(shop, "d");

        cluster.awaitIps(shop, "d", "192.0.2.11");
        assertTrue(took.compareTo(TAKEOVER_LIMIT) < 0, "took over after " + took);
        await("the metric counts the assigned IPs", () -> metric(second, IN_USE).equals(Optional.of(4L)));
        Map<String, String> after = cluster.resourceVersions();
        after.remove(shop + "/d");
        assertEquals(before, after);
        stopping.join();
    }

    /** The standby's Service watch stalls on a large Service, so it misses the leader's assignment. */
    @Test
    void aNewLeaderWaitsForItsStaleCache() throws Exception {
        try (FaultInjectingRelay relay =
                new FaultInjectingRelay(cluster.server().url())) {
            Controller first = leader("first");
            Controller second = start("second", relay.url());
            awaitReady(second);
            relay.stallOnceAfter(100_000);
            cluster.create(
                    shop,
                    "web",
                    service -> service.editMetadata()
                            .addToAnnotations("example.com/padding", "x".repeat(200_000))
                            .endMetadata());
            cluster.awaitIps(shop, "web", "192.0.2.8");
            await("the watch has stalled", () -> relay.stalls() == 1);

            first.close();
            cluster.awaitLeader("second");
            Thread.sleep(2000);
            assertEquals(Optional.empty(), metric(second, IN_USE), "the term has begun with a stale cache");

            relay.cut();
            relay.restore();
            await("the new leader counts the IP", () -> metric(second, IN_USE).equals(Optional.of(1L)));
            assertEquals(List.of("192.0.2.8"), cluster.ips(shop, "web"));
        }
    }

    @Test
    void aNewLeaderDoesNotWaitForAWriteToADeletedService() {
        Controller first = leader("first");
        cluster.create(shop, "gone");
        cluster.awaitIps(shop, "gone", "192.0.2.8");
        first.close();
        cluster.delete(shop, "gone");

        Controller second = leader("second");

        await("the term has begun", () -> metric(second, IN_USE).equals(Optional.of(0L)));
    }

    @Test
    void concurrentStartsElectOneLeader() {
        Controller first = start("first", cluster.server().url());
        Controller second = start("second", cluster.server().url());
        cluster.create(shop, "web");
        cluster.awaitIps(shop, "web", "192.0.2.8");
        awaitReady(first);
        awaitReady(second);

        Controller leading = cluster.leader().equals("first") ? first : second;
        Controller standby = leading == first ? second : first;
        await(
                "the metric counts the assigned IPs",
                () -> metric(leading, IN_USE).equals(Optional.of(1L)));
        assertEquals(Optional.empty(), metric(standby, IN_USE));
        cluster.awaitEvent(shop, "web", "IPAllocated", "x1");
        assertEquals(0, cluster.lease().orElseThrow().getSpec().getLeaseTransitions());
    }

    /**
     * The old leader sees new Services and allocates IPs, but the relay holds its writes and Lease renewals until
     * another controller is the leader.
     */
    @Test
    void delayedWritesOfAFormerLeaderHaveNoEffect() throws Exception {
        try (FaultInjectingRelay relay =
                        new FaultInjectingRelay(cluster.server().url());
                AddressHistory history = new AddressHistory(cluster.client(), shop)) {
            Controller old = start("old", relay.url());
            cluster.awaitLeader("old");
            cluster.create(shop, "before");
            cluster.awaitIps(shop, "before", "192.0.2.8");
            Controller next = start("next", cluster.server().url());
            awaitReady(next);

            relay.hold();
            List<String> late = List.of("a", "b", "c", "d");
            late.forEach(name -> cluster.create(shop, name));
            await(
                    "the old leader has allocated the IPs",
                    () -> metric(old, IN_USE).equals(Optional.of(5L)));
            assertEquals(List.of(), cluster.ips(shop, "a"));
            cluster.awaitLeader("next");
            await("all Services have an IP", () -> history.assigned() == 5);
            await("the old leader has stepped down", () -> metric(old, IN_USE).isEmpty());
            Map<String, String> before = cluster.resourceVersions();

            relay.release();
            cluster.create(shop, "after");
            await("the new Service has an IP", () -> history.assigned() == 6);
            Thread.sleep(1000); // Let the held requests arrive.
            Map<String, String> after = cluster.resourceVersions();
            after.remove(shop + "/after");
            assertEquals(before, after);
            assertEquals("next", cluster.leader());
            assertEquals(Optional.empty(), metric(old, IN_USE));
            for (String name : List.of("before", "a", "b", "c", "d", "after")) {
                assertEquals(1, history.of(name).size(), name + " changed: " + history.of(name));
            }
            assertEquals(Duration.ZERO, history.longestDuplicate());
        }
    }

    @Test
    void aLeaderThatCannotRenewStepsDownAndRecovers() {
        Controller only = leader("only");
        cluster.create(shop, "web");
        cluster.awaitIps(shop, "web", "192.0.2.8");
        await("the metric counts the assigned IPs", () -> metric(only, IN_USE).equals(Optional.of(1L)));
        Map<String, String> before = cluster.resourceVersions();

        cluster.server().kill();
        await("the leader has stepped down", () -> metric(only, IN_USE).isEmpty());
        assertFalse(only.leads());
        assertEquals(List.of(), only.health().livenessFailures());
        assertEquals(List.of(), only.health().readinessFailures());

        cluster.server().start();
        await("the controller is the leader again", () -> metric(only, IN_USE).equals(Optional.of(1L)));
        cluster.create(shop, "after");
        cluster.awaitIps(shop, "after", "192.0.2.9");
        Map<String, String> after = cluster.resourceVersions();
        after.remove(shop + "/after");
        assertEquals(before, after);
        assertEquals(0, cluster.lease().orElseThrow().getSpec().getLeaseTransitions());
    }

    @Test
    void aDeletedLeaseIsRecreatedWithoutSideEffects() {
        Controller only = leader("only");
        cluster.create(shop, "web");
        cluster.awaitIps(shop, "web", "192.0.2.8");
        await("the metric counts the assigned IPs", () -> metric(only, IN_USE).equals(Optional.of(1L)));
        Map<String, String> before = cluster.resourceVersions();

        cluster.client()
                .leases()
                .inNamespace(SYSTEM)
                .withName(ControllerCluster.LEASE)
                .delete();

        cluster.awaitLeader("only");
        assertEquals(Optional.of(1L), metric(only, IN_USE));
        assertEquals(before, cluster.resourceVersions());
    }

    @Test
    void anEmptyOrExpiredLeaseIsAcquired() {
        lease("{}");
        leader("only").close();
        assertEquals("", cluster.leader(), "the Lease is released");
        lease("{holderIdentity: ghost, leaseDurationSeconds: 1}");
        leader("only");
    }

    @Test
    void theLaterOfTwoServicesLosesADuplicateIp() {
        cluster.create(shop, "first");
        cluster.create(shop, "second");
        try (AddressHistory history = new AddressHistory(cluster.client(), shop)) {
            leader("only");
            cluster.awaitAssigned(shop, "first");
            cluster.awaitIps(shop, "second", "192.0.2.9");

            cluster.setIps(shop, "second", "192.0.2.8");

            await(
                    "the second Service loses the duplicate IP",
                    () -> !cluster.ips(shop, "second").equals(List.of("192.0.2.8")));
            await("the Service gets a new IP", () -> cluster.ips(shop, "second").size() == 1);
            cluster.awaitEvent(shop, "second", "ClearAssignment");
            assertEquals(List.of("192.0.2.8"), cluster.ips(shop, "first"));
            assertTrue(history.longestDuplicate().compareTo(DUPLICATE_LIMIT) < 0, history.longestDuplicate() + "");
        }
    }

    /** The new Service already has another Service's IP in its status, although it never requested that IP. */
    @Test
    void aNewServiceWithAnotherServicesIpLosesIt() throws Exception {
        try (FaultInjectingRelay relay =
                        new FaultInjectingRelay(cluster.server().url());
                AddressHistory history = new AddressHistory(cluster.client(), shop)) {
            start("only", relay.url(), "--lease-duration=60s", "--lease-renew-deadline=40s");
            cluster.create(shop, "first");
            cluster.awaitIps(shop, "first", "192.0.2.8");
            relay.hold();
            cluster.create(shop, "foreign");
            cluster.setIps(shop, "foreign", "192.0.2.8");
            await(
                    "the duplicate IP is observed",
                    () -> history.longestDuplicate().isPositive());
            long begin = System.nanoTime();
            relay.release();

            await(
                    "the Service loses the duplicate IP",
                    () -> !cluster.ips(shop, "foreign").equals(List.of("192.0.2.8")));
            Duration took = Duration.ofNanos(System.nanoTime() - begin);
            await(
                    "the Service gets a new IP",
                    () -> cluster.ips(shop, "foreign").size() == 1);
            assertNotEquals(List.of("192.0.2.8"), cluster.ips(shop, "foreign"));
            assertEquals(List.of("192.0.2.8"), cluster.ips(shop, "first"));
            cluster.awaitEvent(shop, "foreign", "ClearAssignment");
            assertTrue(took.compareTo(DUPLICATE_LIMIT) < 0, "after " + took);
        }
    }

    private Controller leader(String pod) {
        Controller started = start(pod, cluster.server().url());
        cluster.awaitLeader(pod);
        return started;
    }

    private Controller start(String pod, String url, String... flags) {
        List<String> all = new ArrayList<>(List.of(SHORT_LEASE));
        all.addAll(List.of(flags));
        Controller started = cluster.startReplica(pod, url, all.toArray(String[]::new));
        running.add(started);
        return started;
    }

    private static void awaitReady(Controller controller) {
        await("ready", () -> controller.health().readinessFailures().isEmpty());
    }

    private static void lease(String spec) {
        cluster.client()
                .leases()
                .inNamespace(SYSTEM)
                .withName(ControllerCluster.LEASE)
                .delete();
        cluster.server().manifests().applyText("""
                apiVersion: coordination.k8s.io/v1
                kind: Lease
                metadata: {name: %s}
                spec: %s
                """.formatted(ControllerCluster.LEASE, spec), SYSTEM, Map.of());
    }
}
