package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.SimulatedCluster.nodes;
import static dev.metallbj.controller.service.TestPools.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.crd.IPAddressPool;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the real loop chooses and stores home nodes. */
class ServiceHomesTest {

    private static final Map<String, String> POOL_ONLY = Map.of(ServiceAnnotations.ALLOCATED_FROM, "green");

    private final SimulatedCluster cluster = new SimulatedCluster(true);
    private final FakeServiceStore services = cluster.services;

    /** The first pools start it again, so that it finds the Services that a test has created. */
    @BeforeEach
    void stopController() {
        cluster.stop();
        cluster.announcers = nodes("a", "b", "c");
    }

    @Test
    void theHomeNodeIsWrittenTogetherWithTheIp() {
        List<ServiceKey> keys = create(9);
        configure();
        assertEquals(Map.of("a", 3, "b", 3, "c", 3), countByNode(keys));
        Map<ServiceKey, Integer> writes = services.takeWrites();
        assertEquals(9, writes.size());
        assertTrue(writes.values().stream().allMatch(count -> count == 1), writes::toString);
        cluster.reconcileAll();
        assertEquals(Map.of(), services.takeWrites());
    }

    @Test
    void noHomeNodeIsChosenWhileTheAnnouncersAreUnknown() {
        cluster.announcers = Optional.empty();
        List<ServiceKey> keys = create(1);
        configure();
        assertEquals("", home(keys.getFirst()));
        cluster.announcers = nodes("a");
        cluster.reconcileAll();
        assertEquals("", home(keys.getFirst()), "it waits for its announcer to be confirmed");
        correct(keys.getFirst(), "b");
        assertTrue(home(keys.getFirst()).startsWith("b@"));
    }

    @Test
    void theHomeNodeIsRemovedWithTheIp() {
        ServiceKey web = create(1).getFirst();
        configure();
        assertTrue(HomeNode.parse(home(web), 0).isPresent());
        cluster.setPools();
        cluster.pass(ServicePlanner.GRACE_PERIOD);
        assertEquals(List.of(), services.ips(web));
        assertEquals("", home(web));
    }

    @Test
    void servicesThatShareAnIpHaveOneHomeNode() {
        Map<String, String> shares =
                Map.of("metallb.io/allow-shared-ip", "key", "metallb.io/loadBalancerIPs", "192.0.2.7");
        ServiceKey first = services.create("first", 1, shares);
        configure();
        String node = node(first);
        create(4);
        cluster.run();
        ServiceKey second = services.create("second", 2, shares, 81);
        cluster.run();
        assertEquals(node, node(second));

        String other = node.equals("a") ? "b" : "a";
        annotate(second, "metallb.io/home", other);
        cluster.run();
        assertEquals(other, node(second));
        assertEquals(other, node(first), "the other Service on the IP follows");

        cluster.delete(second);
        cluster.reconcileAll();
        assertEquals(other, node(first));
    }

    @Test
    void aUserCanChooseTheHomeNode() {
        ServiceKey web = services.create("web", 1, Map.of("metallb.io/home", "c"));
        configure();
        assertTrue(home(web).startsWith("c@"), "asked for before it had an address");

        // A node without a speaker is accepted too.
        cluster.announcers =
                cluster.announcers.map(all -> new Announcers(all.nodes(), Set.of("a", "c"), all.advertisements()));
        annotate(web, "metallb.io/home", "b");
        String revision = services.get(web).orElseThrow().resourceVersion();
        cluster.reconcileAll();
        assertEquals("b@" + revision, home(web));
        services.takeWrites();
        cluster.reconcileAll();
        assertEquals(Map.of(), services.takeWrites());
    }

    @Test
    void anUnknownNodeIsReportedOnceAndMovesNothing() {
        ServiceKey web = create(1).getFirst();
        configure();
        String before = node(web);
        cluster.events.clear();
        services.takeWrites();
        annotate(web, "metallb.io/home", "nod-1");
        cluster.run();
        cluster.reconcileAll();
        assertEquals(
                List.of("s0 Warning UnknownHome: The annotation metallb.io/home of the Service shop/s0 has no effect:"
                        + " \"nod-1\" is not a node of this cluster. Set it to a name from kubectl get nodes, or"
                        + " leave it empty (metallb.io/home=) to let the controller choose a node"),
                cluster.takeEvents());
        assertEquals(before, node(web), "the home node is unchanged");

        cluster.events.clear();
        annotate(web, "metallb.io/home", "Node One!");
        cluster.run();
        assertEquals(1, cluster.events.size());
        assertTrue(
                cluster.events.getFirst().toString().contains("\"Node One!\" is not a valid node name"),
                cluster.events::toString);
        assertEquals(before, node(web));
    }

    @Test
    void rebalancingSpreadsHomeNodesWithFewMoves() {
        List<ServiceKey> keys = create(12);
        cluster.announcers = nodes("a");
        configure();
        assertEquals(Map.of("a", 12), countByNode(keys));
        cluster.announcers = nodes("a", "b", "c");
        for (ServiceKey key : keys) {
            annotate(key, "metallb.io/home", "");
            cluster.run();
        }
        assertEquals(Map.of("a", 4, "b", 4, "c", 4), countByNode(keys));
        Map<ServiceKey, String> homes = new HashMap<>();
        keys.forEach(key -> homes.put(key, node(key)));
        for (ServiceKey key : keys) {
            annotate(key, "metallb.io/home", "");
            cluster.run();
            assertEquals(homes.get(key), node(key));
        }
    }

    /** Without the condition, only the speakers know which node announces a Service. */
    @Test
    void rebalancingAfterARestartWaitsForSpeakerReports() {
        List<ServiceKey> keys = create(6);
        configure();
        keys.forEach(key -> annotate(key, "metallb.io/home", ""));
        keys.forEach(key -> services.edit(
                key,
                services.annotations(key),
                Optional.empty(),
                services.state(key).history()));

        cluster.stop();
        services.takeWrites();
        configure();
        cluster.reconcileAll();
        assertEquals(Map.of(), services.takeWrites());

        assertEquals(6, cluster.loop().rebalanceRequests().size());
        for (ServiceKey key : keys) {
            correct(key, "b");
        }
        assertEquals(Map.of("a", 2, "b", 2, "c", 2), countByNode(keys));
    }

    @Test
    void aRestartWritesNothing() {
        List<ServiceKey> keys = create(6);
        configure();
        services.takeWrites();
        cluster.stop();
        configure();
        assertEquals(Map.of(), services.takeWrites());
        ServiceKey late = services.create("late", 100, Map.of());
        cluster.run();
        keys.add(late);
        assertEquals(
                List.of(2, 2, 3), countByNode(keys).values().stream().sorted().toList());
    }

    @Test
    void theHomeNodeFollowsTheAnnouncer() {
        List<ServiceKey> keys = create(3);
        configure();
        for (ServiceKey key : keys) {
            correct(key, "c");
        }
        assertEquals(Map.of("c", 3), countByNode(keys));
        services.takeWrites();
        correct(keys.getFirst(), "c");
        correct(new ServiceKey("shop", "unknown"), "c");
        assertEquals(Map.of(), services.takeWrites());
    }

    /** A GitOps tool keeps restoring the value from Git. */
    @Test
    void correctionsOfARestoredValueAreRateLimited() {
        ServiceKey web = create(1).getFirst();
        configure();
        services.takeWrites();
        for (int i = 0; i < 20; i++) {
            annotate(web, "metallb.io/home", "b");
            cluster.run();
        }
        assertEquals(5, services.takeWrites().get(web));
        assertEquals("b", home(web));
        correct(web, "b");
        assertEquals("b", home(web));
    }

    /** The annotations come from a backup of another cluster. */
    @Test
    void homesOfAnotherClusterCountWhereTheNodeExists() {
        ServiceKey known = services.create("known", 1, Map.of("metallb.io/home", "b@99999999"));
        ServiceKey foreign = services.create("foreign", 2, Map.of("metallb.io/home", "elsewhere@99999999"));
        configure();
        assertEquals("b", node(known));
        assertTrue(Long.parseLong(home(known).substring(2)) < 1000, home(known));
        assertTrue(List.of("a", "c").contains(node(foreign)), home(foreign));
        assertTrue(
                cluster.events.stream().noneMatch(event -> event.toString().contains("UnknownHome")),
                cluster.events::toString);
    }

    @Test
    void anOwnerThatResetsTheAnnotationsIsLeftAloneAlsoAfterARestart() {
        ServiceKey web = assigned();
        StoredState before = services.state(web);
        services.annotate(web, POOL_ONLY);
        cluster.run();
        restart();
        assertEquals(Map.of(), services.takeWrites());
        assertEquals(before.withoutAnnotations(), services.state(web));
        assertEquals(1, cluster.events.size(), cluster.events::toString);
        assertTrue(cluster.events.getFirst().toString().startsWith("s0 Normal AnnotationCopyStopped"));

        String other = otherNode(web);
        correct(web, other);
        annotate(web, "metallb.io/loadBalancerIPs", "192.0.2.9");
        cluster.run();
        assertEquals(Optional.of("192.0.2.9,192.0.2.0"), services.state(web).history());
        assertEquals(services.state(web).withoutAnnotations(), services.state(web));

        annotate(web, "metallb.io/home", "c");
        cluster.run();
        assertEquals("c", storedNode(web), "a request still works");
        assertEquals("", home(web), "and is removed afterwards");
    }

    @Test
    void aStaleExportMovesNothing() {
        ServiceKey web = assigned();
        Map<String, String> exported = services.annotations(web);
        String other = otherNode(web);
        correct(web, other);
        services.takeWrites();
        services.annotate(web, exported);
        assertEquals(other, services.get(web).orElseThrow().home().orElseThrow().name());
        cluster.reconcileAll();
        restart();
        assertEquals(Map.of(), services.takeWrites());
        assertEquals(other, storedNode(web));
    }

    @Test
    void aRevisionFromAnotherClusterMovesNothingAndIsReplaced() {
        ServiceKey web = assigned();
        String before = storedNode(web);
        annotate(web, "metallb.io/home", otherNode(web) + "@99999");
        cluster.run();
        assertEquals(before, storedNode(web));
        assertEquals(services.state(web).home(), services.state(web).homeAnnotation());
    }

    @Test
    void withoutCopiesNoServiceHasTheHomeAnnotation() {
        ServiceKey old = assigned();
        cluster.annotationCopies = false;
        restart();
        ServiceKey web = services.create("web", 50, Map.of());
        cluster.run();
        assertEquals(Map.of(old, 1, web, 1), services.takeWrites());
        assertEquals(POOL_ONLY, services.annotations(old));
        assertEquals(POOL_ONLY, services.annotations(web));
        assertTrue(
                cluster.events.stream().noneMatch(event -> event.toString().contains("AnnotationCopyStopped")),
                cluster.events::toString);
    }

    @Test
    void theAnnotationsOfAnEarlierReleaseAreMigratedUnchanged() {
        ServiceKey web = assigned();
        Map<String, String> annotations = services.annotations(web);
        annotations.put("metallb.io/address-history", "192.0.2.0,198.51.100.7");
        services.edit(web, annotations, Optional.empty(), Optional.empty());
        restart();
        assertEquals(Map.of(web, 1), services.takeWrites());
        assertEquals(annotations, services.annotations(web));
        assertEquals(Optional.of(home(web)), services.state(web).home());
        assertEquals(Optional.of("192.0.2.0,198.51.100.7"), services.state(web).history());
        assertEquals(List.of(), cluster.takeEvents());
    }

    @Test
    void afterARollbackTheNewerRevisionWins() {
        ServiceKey web = assigned();
        String newer = otherNode(web) + "@" + services.revision();
        annotate(web, "metallb.io/home", newer);
        restart();
        assertEquals(Optional.of(newer), services.state(web).home());
        assertEquals(newer, home(web));
    }

    @Test
    void aCopiedHistoryGrantsNothingButARestoredOneDoes() {
        ServiceKey web = assigned();
        IPAddressPool other = pool("other", "198.51.100.0/24");
        cluster.setPools(TestPools.onlyOnRequest("green", "192.0.2.0/24"), other);
        Map<String, String> exported = services.annotations(web);
        assertEquals("192.0.2.0,for=shop/s0", exported.get("metallb.io/address-history"));
        cluster.delete(web);

        ServiceKey copy = services.create("copy", 20, exported);
        cluster.run();
        assertEquals(List.of("198.51.100.0"), services.ips(copy));
        assertEquals(Optional.of("198.51.100.0"), services.state(copy).history(), "the copied IP is not recorded");

        services.create("s0", 30, exported);
        cluster.run();
        assertEquals(List.of("192.0.2.0"), services.ips(web));
    }

    private ServiceKey assigned() {
        ServiceKey web = create(1).getFirst();
        configure();
        services.takeWrites();
        cluster.events.clear();
        return web;
    }

    private void restart() {
        cluster.restart();
        cluster.run();
    }

    private String storedNode(ServiceKey key) {
        return services.state(key).home().orElseThrow().replaceFirst("@.*", "");
    }

    private String otherNode(ServiceKey key) {
        return storedNode(key).equals("a") ? "b" : "a";
    }

    private List<ServiceKey> create(int count) {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(services.create("s" + i, 10 + i, Map.of()));
        }
        return keys;
    }

    private void configure() {
        cluster.setPools(pool("green", "192.0.2.0/24"));
    }

    private void annotate(ServiceKey key, String name, String value) {
        annotate(key, Map.of(name, value));
    }

    /** Adds annotations and keeps the existing ones. */
    private void annotate(ServiceKey key, Map<String, String> more) {
        Map<String, String> all = services.annotations(key);
        all.putAll(more);
        services.annotate(key, all);
    }

    private void correct(ServiceKey key, String announcer) {
        cluster.loop().correctHome(key, Optional.of(announcer));
        cluster.run();
    }

    private String home(ServiceKey key) {
        return services.get(key).orElseThrow().annotations().getOrDefault("metallb.io/home", "");
    }

    private String node(ServiceKey key) {
        return HomeNode.parse(home(key), 0).map(HomeNode::name).orElse("");
    }

    private Map<String, Integer> countByNode(List<ServiceKey> keys) {
        Map<String, Integer> share = new TreeMap<>();
        keys.forEach(key -> share.merge(node(key), 1, Integer::sum));
        return share;
    }
}
