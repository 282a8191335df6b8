package dev.metallbj.controller.service;

import static dev.metallbj.controller.service.plan.PlanFixtures.pool;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.HomeNode;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.placement.choice.NodeFacts;
import dev.metallbj.controller.service.plan.PlanFixtures;
import dev.metallbj.controller.service.plan.ServicePlanner;
import dev.metallbj.controller.service.pool.PoolConfiguration;
import dev.metallbj.controller.service.report.AssignmentReporter;
import dev.metallbj.controller.service.request.ServiceAnnotations;
import dev.metallbj.controller.service.request.StoredState;
import dev.metallbj.controller.service.state.HomePlanner;
import dev.metallbj.controller.service.thread.ReconcilerThread;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how the real loop chooses and stores home nodes, with a fake API server that completes writes immediately. */
class ServiceHomesTest {
    private static final Layer2Advertisement FOR_ALL =
            new Layer2Advertisement("all", List.of(), List.of(), List.of(), List.of(), List.of(), List.of());

    private static final Map<String, String> POOL_ONLY = Map.of(ServiceAnnotations.ALLOCATED_FROM, "green");

    private final FakeServiceStore services = new FakeServiceStore();
    private final ConcurrentLinkedQueue<String> events = new ConcurrentLinkedQueue<>();
    private final ReconcilerThread thread = new ReconcilerThread();
    private Optional<Announcers> announcers = nodes("a", "b", "c");
    private boolean annotationCopies = true;
    private AssignmentLoop loop = loop();

    private AssignmentLoop loop() {
        return new AssignmentLoop(
                "",
                ServicePlanner.GRACE_PERIOD,
                annotationCopies,
                services,
                new HomePlanner.ClusterInputs(() -> announcers, services::revision),
                then -> thread.execute(() -> then.accept(Optional.empty())),
                thread,
                Runnable::run,
                services,
                new AssignmentReporter(
                        (about, type, reason, message) -> events.add(about.name() + " " + reason + ": " + message)),
                () -> 0.5,
                () -> {});
    }

    @AfterEach
    void stop() {
        thread.close();
    }

    @Test
    void theHomeNodeIsWrittenTogetherWithTheIp() {
        List<ServiceKey> keys = create(9);
        configure();
        assertEquals(Map.of("a", 3, "b", 3, "c", 3), countByNode(keys));
        Map<ServiceKey, Integer> writes = services.takeWrites();
        assertEquals(9, writes.size());
        assertTrue(writes.values().stream().allMatch(count -> count == 1), writes::toString);
        keys.forEach(this::reconcile);
        assertEquals(Map.of(), services.takeWrites());
    }

    @Test
    void noHomeNodeIsChosenWhileTheAnnouncersAreUnknown() {
        announcers = Optional.empty();
        List<ServiceKey> keys = create(1);
        configure();
        assertEquals("", home(keys.getFirst()));
        announcers = nodes("a");
        reconcile(keys.getFirst());
        assertEquals("", home(keys.getFirst()), "it waits for its announcer to be confirmed");
        correct(keys.getFirst(), "b");
        assertTrue(home(keys.getFirst()).startsWith("b@"));
    }

    @Test
    void theHomeNodeIsRemovedWithTheIp() {
        ServiceKey web = create(1).getFirst();
        configure();
        assertTrue(HomeNode.parse(home(web), 0).isPresent());
        on(() -> loop.configure(PoolConfiguration.of(new Config(List.of(), List.of()))));
        on(() -> loop.writes().close());
        loop = loop();
        annotate(web, Map.of("metallb.io/loadBalancerIPs", "203.0.113.1"));
        configure();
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
        create(4).forEach(this::reconcile);
        ServiceKey second = services.create("second", 2, shares, 81);
        reconcile(second);
        assertEquals(node, node(second));

        String other = node.equals("a") ? "b" : "a";
        annotate(second, "metallb.io/home", other);
        reconcile(second);
        assertEquals(other, node(second));
        assertEquals(other, node(first), "the other Service on the IP follows");

        services.delete(second);
        on(() -> loop.changed(second));
        reconcile(first);
        assertEquals(other, node(first));
    }

    @Test
    void aUserCanChooseTheHomeNode() {
        ServiceKey web = services.create("web", 1, Map.of("metallb.io/home", "c"));
        configure();
        assertTrue(home(web).startsWith("c@"), "asked for before it had an address");

        annotate(web, "metallb.io/home", "b");
        String revision = services.get(web).orElseThrow().resourceVersion();
        reconcile(web);
        assertEquals("b@" + revision, home(web));
        services.takeWrites();
        reconcile(web);
        assertEquals(Map.of(), services.takeWrites());
    }

    @Test
    void anUnknownNodeIsReportedOnceAndMovesNothing() {
        ServiceKey web = create(1).getFirst();
        configure();
        String before = node(web);
        events.clear();
        services.takeWrites();
        annotate(web, "metallb.io/home", "nod-1");
        reconcile(web);
        reconcile(web);
        assertEquals(
                List.of("s0 UnknownHome: The annotation metallb.io/home of the Service shop/s0 has no effect:"
                        + " \"nod-1\" is not a node of this cluster. Set it to a name from kubectl get nodes, or"
                        + " leave it empty (metallb.io/home=) to let the controller choose a node"),
                List.copyOf(events));
        assertEquals(before, node(web), "the home node is unchanged");

        events.clear();
        annotate(web, "metallb.io/home", "Node One!");
        reconcile(web);
        assertEquals(1, events.size());
        assertTrue(events.element().contains("\"Node One!\" is not a valid node name"), events::toString);
        assertEquals(before, node(web));
    }

    @Test
    void rebalancingSpreadsHomeNodesWithFewMoves() {
        List<ServiceKey> keys = create(12);
        announcers = nodes("a");
        configure();
        assertEquals(Map.of("a", 12), countByNode(keys));
        announcers = nodes("a", "b", "c");
        for (ServiceKey key : keys) {
            annotate(key, "metallb.io/home", "");
            reconcile(key);
        }
        assertEquals(Map.of("a", 4, "b", 4, "c", 4), countByNode(keys));
        Map<ServiceKey, String> homes = new HashMap<>();
        keys.forEach(key -> homes.put(key, node(key)));
        for (ServiceKey key : keys) {
            annotate(key, "metallb.io/home", "");
            reconcile(key);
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
        services.forgetPreviousVersions();
        on(() -> loop.end());
        loop = loop();
        services.takeWrites();
        configure();
        keys.forEach(this::reconcile);
        assertEquals(Map.of(), services.takeWrites());

        assertEquals(6, on(() -> loop.rebalanceRequests().size()));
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
        on(() -> loop.end());
        loop = loop();
        configure();
        assertEquals(Map.of(), services.takeWrites());
        ServiceKey late = services.create("late", 100, Map.of());
        reconcile(late);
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
            reconcile(web);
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
        assertTrue(events.stream().noneMatch(event -> event.contains("UnknownHome")), events::toString);
    }

    @Test
    void anOwnerThatResetsTheAnnotationsIsLeftAloneAlsoAfterARestart() {
        ServiceKey web = assigned();
        StoredState before = services.state(web);
        services.annotate(web, POOL_ONLY);
        reconcile(web);
        restart();
        assertEquals(Map.of(), services.takeWrites());
        assertEquals(before.withoutAnnotations(), services.state(web));
        assertEquals(1, events.size(), events::toString);
        assertTrue(events.element().startsWith("s0 AnnotationCopyStopped"));

        String other = otherNode(web);
        correct(web, other);
        annotate(web, "metallb.io/loadBalancerIPs", "192.0.2.9");
        reconcile(web);
        assertEquals(Optional.of("192.0.2.9,192.0.2.0"), services.state(web).history());
        assertEquals(services.state(web).withoutAnnotations(), services.state(web));

        annotate(web, "metallb.io/home", "c");
        reconcile(web);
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
        reconcile(web);
        restart();
        assertEquals(Map.of(), services.takeWrites());
        assertEquals(other, storedNode(web));
    }

    @Test
    void aRevisionFromAnotherClusterMovesNothingAndIsReplaced() {
        ServiceKey web = assigned();
        String before = storedNode(web);
        annotate(web, "metallb.io/home", otherNode(web) + "@99999");
        reconcile(web);
        assertEquals(before, storedNode(web));
        assertEquals(services.state(web).home(), services.state(web).homeAnnotation());
    }

    @Test
    void withoutCopiesNoServiceHasTheHomeAnnotation() {
        ServiceKey old = assigned();
        annotationCopies = false;
        restart();
        ServiceKey web = services.create("web", 50, Map.of());
        reconcile(web);
        assertEquals(Map.of(old, 1, web, 1), services.takeWrites());
        assertEquals(POOL_ONLY, services.annotations(old));
        assertEquals(POOL_ONLY, services.annotations(web));
        assertTrue(events.stream().noneMatch(event -> event.contains("AnnotationCopyStopped")), events::toString);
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
        assertEquals(List.of(), List.copyOf(events));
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
        Pool other = pool("other", "198.51.100.0/24");
        configure(PlanFixtures.onlyOnRequest("green", "192.0.2.0/24"), other);
        Map<String, String> exported = services.annotations(web);
        assertEquals("192.0.2.0,for=shop/s0", exported.get("metallb.io/address-history"));
        services.delete(web);
        on(() -> loop.changed(web));

        ServiceKey copy = services.create("copy", 20, exported);
        reconcile(copy);
        assertEquals(List.of("198.51.100.0"), services.ips(copy));
        assertEquals(Optional.of("198.51.100.0"), services.state(copy).history(), "the copied IP is not recorded");

        reconcile(services.create("s0", 30, exported));
        assertEquals(List.of("192.0.2.0"), services.ips(web));
    }

    private ServiceKey assigned() {
        ServiceKey web = create(1).getFirst();
        configure();
        services.takeWrites();
        events.clear();
        return web;
    }

    private void restart() {
        on(() -> loop.end());
        services.forgetPreviousVersions();
        loop = loop();
        configure();
    }

    private String storedNode(ServiceKey key) {
        return services.state(key).home().orElseThrow().replaceFirst("@.*", "");
    }

    private String otherNode(ServiceKey key) {
        return storedNode(key).equals("a") ? "b" : "a";
    }

    private static Optional<Announcers> nodes(String... names) {
        Map<String, NodeFacts> nodes = new HashMap<>();
        for (String name : names) {
            nodes.put(name, new NodeFacts(name, Map.of(), true));
        }
        return Optional.of(new Announcers(nodes, nodes.keySet(), List.of(FOR_ALL)));
    }

    private List<ServiceKey> create(int count) {
        List<ServiceKey> keys = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            keys.add(services.create("s" + i, 10 + i, Map.of()));
        }
        return keys;
    }

    private void configure() {
        configure(pool("green", "192.0.2.0/24"));
    }

    private void configure(Pool... pools) {
        on(() -> loop.configure(PoolConfiguration.of(new Config(List.of(pools), List.of()))));
        on(() -> {}); // Wait for the result handlers of the finished writes.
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

    /** Delivers a watch event for the Service, and waits for the resulting write. */
    private void reconcile(ServiceKey key) {
        on(() -> loop.changed(key));
        on(() -> {});
        on(() -> {});
    }

    private void correct(ServiceKey key, String announcer) {
        on(() -> loop.correctHome(key, Optional.of(announcer)));
        on(() -> {});
        on(() -> {});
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

    private void on(Runnable task) {
        on(() -> {
            task.run();
            return "";
        });
    }

    private <T> T on(Callable<T> task) {
        FutureTask<T> future = new FutureTask<>(task);
        thread.execute(future);
        try {
            return future.get();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
