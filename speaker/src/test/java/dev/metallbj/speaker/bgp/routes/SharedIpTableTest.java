package dev.metallbj.speaker.bgp.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Operator;
import dev.metallbj.config.LabelSelector.Requirement;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import dev.metallbj.speaker.bgp.routes.RouteDecision.Announce;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs the tables of three speakers side by side, and checks which nodes advertise a shared IP. */
class SharedIpTableTest {
    private static final IpAddress IP = IpAddress.parse("198.51.100.21");
    private static final List<String> NODES = List.of("n1", "n2", "n3");
    private static final Config POOLS = new Config(
            List.of(new Pool("pool", Map.of(), List.of(new IpRange(IP, IP)), true, false, Optional.empty())),
            List.of());

    private final Map<String, SharedIpTable> tables = new TreeMap<>();
    private final Map<String, ServiceView> services = new HashMap<>();
    private final Map<String, Instant> created = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    /** The decisions of each node by Service. As in a speaker, only a notification updates them. */
    private final Map<String, Map<String, RouteDecision>> decisions = new TreeMap<>();

    private Set<String> unavailable = Set.of();
    private Members speakers = Members.EVERY_NODE;
    private long now;

    @BeforeEach
    void startSpeakers() {
        for (String node : NODES) {
            tables.put(node, new SharedIpTable(node));
            decisions.put(node, new HashMap<>());
        }
        configure(NODES, List.of(), List.of(), List.of());
    }

    @Test
    void anUnavailableNodeAdvertisesOnlyWhileNoOtherNodeServesAllServices() {
        unavailable = Set.of("n1");
        configure(NODES, List.of(), List.of(), List.of());
        local("web", "n1");
        assertEquals(List.of("n1"), advertising());
        local("web", "n1", "n2");
        assertEquals(List.of("n2"), advertising());
        local("mail", "n1", "n3");
        assertEquals(List.of("n1"), advertising());
        local("mail", "n1", "n2");
        assertEquals(List.of("n2"), advertising());
    }

    @Test
    void aNodeWithoutASpeakerIsNoReasonToWithholdARoute() {
        unavailable = Set.of("n1");
        runSpeakersOn("n1");
        local("web", "n1", "n2");
        assertEquals(List.of("n1"), advertising());
        local("mail", "n2");
        assertEquals(List.of("n1"), advertising());
    }

    @Test
    void theReplacementOfASpeakerPodDoesNotGiveTheIpToAnotherService() {
        local("web", "n1");
        local("mail", "n2");
        runSpeakersOn("n2");
        pass(SharedIpRoute.HOLD_TIME.minusSeconds(1));
        runSpeakersOn("n1", "n2");
        assertEquals(List.of("n1"), advertising());
    }

    @Test
    void onlyNodesThatServeAllServicesAdvertise() {
        local("web", "n1", "n2", "n3");
        assertEquals(NODES, advertising());

        local("mail", "n2", "n3");
        put("dns", TrafficPolicy.CLUSTER, new Endpoints(true, Set.of("n1")));
        assertEquals(List.of("n2", "n3"), advertising());
        assertEquals(SharedIpTable.WITHHELD, decision("n1", "dns"));

        pass(Duration.ofMinutes(1));
        assertEquals(List.of(), warnings);
    }

    @Test
    void aServiceThatIsScaledToZeroOrDeletedDoesNotAffectTheOthers() {
        local("web", "n1", "n2");
        local("mail", "n2");
        local("mail");
        assertEquals(List.of("n1", "n2"), advertising());

        local("mail", "n2");
        services.remove("default/mail");
        tables.values().forEach(table -> table.remove("default/mail"));
        evaluate("default/mail");
        assertEquals(List.of("n1", "n2"), advertising());
    }

    @Test
    void withoutACommonNodeTheOlderServiceWorksAndTheOtherGetsOneWarning() {
        local("web", "n2", "n3");
        local("mail", "n1");
        assertEquals(List.of("n2", "n3"), advertising());
        assertEquals(List.of(), warnings);

        pass(SharedIpRoute.WARNING_DELAY);
        local("web", "n2", "n3");
        pass(Duration.ofMinutes(1));

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.getFirst().startsWith("n2 default/mail: "), warnings::toString);
        assertTrue(warnings.getFirst().contains("default/web on n2, n3; default/mail on n1; use Pod affinity"));
        tables.values().forEach(table -> assertEquals(OptionalLong.empty(), table.nextDue()));
    }

    @Test
    void aCrashingPodDoesNotTakeTheIpFromAWorkingService() {
        local("web");
        local("mail", "n1");
        for (int restart = 0; restart < 3; restart++) {
            local("web", "n2");
            pass(SharedIpRoute.HOLD_TIME.minusSeconds(1));
            assertEquals(List.of("n1"), advertising());
            local("web");
        }
    }

    @Test
    void moreServicesTakeTheIpAfterTheHoldTime() {
        local("web", "n1");
        local("mail", "n2");
        local("dns", "n2");
        assertEquals(List.of("n1"), advertising());

        pass(SharedIpRoute.HOLD_TIME);
        assertEquals(List.of("n2"), advertising());
    }

    @Test
    void theRemainingServicesTakeOverAtOnce() {
        local("web", "n1");
        local("mail", "n2");
        local("web");
        assertEquals(List.of("n2"), advertising());
    }

    @Test
    void aCommonNodeThatCannotAdvertiseDoesNotSilenceTheOthers() {
        local("web", "n1", "n2");
        local("mail", "n2");
        List<LabelSelector> withoutN2 = selector("name", "n1", "n3");

        configure(List.of("n1", "n3"), List.of(), List.of(), List.of());
        assertTrue(advertising().contains("n1"), "n2 is down");
        configure(NODES, withoutN2, List.of(), List.of());
        assertTrue(advertising().contains("n1"), "no advertisement selects n2");
        configure(NODES, List.of(), withoutN2, List.of());
        assertTrue(advertising().contains("n1"), "n2 has no peer");
        configure(NODES, List.of(), List.of(), selector("app", "web"));
        assertTrue(advertising().contains("n1"), "no advertisement selects mail");
        configure(NODES, List.of(), List.of(), List.of());
        assertEquals(List.of("n2"), advertising());
    }

    @Test
    void aNodeDrainsAllRoutesOfTheIpWhileOneServiceTerminatesThere() {
        local("web", "n1", "n2");
        put("mail", TrafficPolicy.LOCAL, new Endpoints(true, Set.of("n1", "n2"), Set.of("n2")));

        assertTrue(((Announce) decision("n1", "web")).draining());
        assertFalse(((Announce) decision("n2", "web")).draining());
    }

    @Test
    void aClusterServiceWaitsForKubeProxyIfItSharesWithALocalOne() {
        ServiceView dns = put("dns", TrafficPolicy.CLUSTER, new Endpoints(true, Set.of("n1")));
        tables.values().forEach(table -> assertFalse(table.needsLocalEndpoint(dns)));
        local("web", "n1");
        tables.values().forEach(table -> assertTrue(table.needsLocalEndpoint(dns)));
    }

    private void runSpeakersOn(String... nodes) {
        speakers = Members.of(Set.of(nodes));
        configure(NODES, List.of(), List.of(), List.of());
    }

    private List<String> advertising() {
        return NODES.stream()
                .filter(speakers::isLive)
                .filter(node -> decisionsOf(node).values().stream().anyMatch(Announce.class::isInstance))
                .toList();
    }

    private Map<String, RouteDecision> decisionsOf(String node) {
        return decisions.getOrDefault(node, Map.of());
    }

    private RouteDecision decision(String node, String name) {
        return Optional.ofNullable(decisionsOf(node).get("default/" + name)).orElseThrow();
    }

    private void local(String name, String... nodes) {
        put(name, TrafficPolicy.LOCAL, new Endpoints(nodes.length > 0, Set.of(nodes)));
    }

    private ServiceView put(String name, TrafficPolicy policy, Endpoints endpoints) {
        ServiceView view = new ServiceView("default", name, Map.of("app", name), policy, true, List.of(IP), endpoints);
        Instant time = created.computeIfAbsent(name, _ -> Instant.ofEpochSecond(services.size()));
        services.put(view.key(), view);
        tables.values().forEach(table -> table.put(view, time));
        evaluate(view.key());
        return view;
    }

    private void pass(Duration time) {
        now += time.toNanos();
        evaluate();
    }

    private void evaluate(String... changed) {
        tables.forEach((node, table) -> {
            List<String> due = new ArrayList<>(List.of(changed));
            table.evaluate(now, due::add, (service, message) -> warnings.add(node + " " + service + ": " + message));
            for (String service : due) {
                ServiceView view = services.get(service);
                RouteDecision alone = view != null
                                && view.canServeFrom(node)
                                && !(unavailable.contains(node) && table.hasAvailableNode(view))
                        ? new Announce("pool", view.ips(), List.of(), List.of("router"), false)
                        : new RouteDecision.Withhold("noLocalEndpoints");
                decisionsOf(node).put(service, table.restrict(alone));
            }
        });
    }

    private void configure(
            List<String> up, List<LabelSelector> nodes, List<LabelSelector> peerNodes, List<LabelSelector> selected) {
        AdvertisingNodes eligible = new AdvertisingNodes(
                POOLS,
                List.of(new Advertisement("all", Set.of("pool"), nodes, selected, Set.of(), 32, 128, 0, 0, List.of())),
                Map.of("router", peerNodes),
                up.stream()
                        .map(name -> new NodeView(name, Map.of("name", name), unavailable.contains(name), false))
                        .collect(Collectors.toSet()),
                speakers,
                false);
        tables.values().forEach(table -> table.configure(eligible));
        evaluate();
    }

    private static List<LabelSelector> selector(String key, String... values) {
        return List.of(new LabelSelector(List.of(new Requirement(key, Operator.IN, Set.of(values)))));
    }
}
