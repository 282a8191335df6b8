package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Local Service shop/web has one Pod on b. All nodes advertise the pool's aggregate for shop/other. */
class AggregateRouteTest {
    private static final String WHY = "/why?service=shop/web";
    private static final String TEST = "/test?service=shop/web";
    private static final String PROBLEM = "error aggregate-route/pool";

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web");
    private final TestService other = cluster.service("other");

    AggregateRouteTest() {
        cluster.advertisements = List.of();
        connect("tor");
        advertise("pool", 24, Set.of(), List.of());
        web.local("b");
        web.routedBy("b");
        other.routedBy("a", "b", "c");
    }

    private void connect(String... peers) {
        Stream.of(peers).forEach(peer -> cluster.peer(peer, IpFamily.values()));
        for (String node : cluster.nodes.keySet()) {
            cluster.sessions.put(
                    node,
                    Stream.of(peers)
                            .map(peer -> new BgpState.Session(
                                    node, peer, "198.51.100.1", "Established", "", 1, cluster.now, ""))
                            .toList());
        }
    }

    private void advertise(String name, int length, Set<String> peers, List<LabelSelector> services) {
        cluster.bgpAdvertisements.add(
                new Advertisement(name, Set.of("home"), List.of(), services, peers, length, 128, 0, 0, List.of()));
    }

    private static BgpState.Route route(String node, String... peers) {
        return new BgpState.Route(node, List.of(peers));
    }

    private void assertProblems(String... expected) {
        cluster.waitForGracePeriod();
        assertEquals(List.of(expected), cluster.problems());
    }

    @Test
    void everyCommandKnowsThePathsThroughTheAggregate() {
        assertEquals(List.of(), cluster.problems(), "the statuses may still follow a Pod that has moved");
        assertProblems(PROBLEM);
        String cause = "198.18.0.0/24 of BGPAdvertisement \"pool\" attracts the traffic of shop/web to a and c.";
        cluster.run("/doctor").assertHas(1, cause, "add a copy of BGPAdvertisement \"pool\"");
        cluster.run(WHY).assertHas(1, "from b, and in an aggregate route from nodes without its Pods.", cause);
        cluster.run(WHY).assertHas(1, "Advertises 198.18.0.0/24 for other Services, although externalTrafficPolicy");
        assertFalse(cluster.run(WHY).text().contains("No BGP route"));
        cluster.run(TEST).assertHas(0, "may-drop 198.18.0.1 The aggregate route " + cause);
        assertFalse(cluster.run(TEST).text().contains("one-p"));
    }

    @Test
    void aHostRouteForOnlyThatServiceFixesIt() throws InvalidTextException {
        var selector = new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("policy", "local")));
        advertise("hosts", 32, Set.of(), List.of(selector));
        assertProblems(PROBLEM);

        web.labels = Map.of("policy", "local");
        assertProblems();
        cluster.run(TEST).assertHas(0, "one-path 198.18.0.1");
    }

    @Test
    void theClusterPolicyFixesIt() {
        web.isLocal = false;
        web.routedBy("a", "b", "c");
        assertProblems();
    }

    @Test
    void anAggregateIsHarmlessIfAllItsNodesHaveEndpoints() {
        other.local("b");
        other.routedBy("b");
        assertProblems();

        other.local("a", "c");
        other.routedBy("a", "c");
        other.addresses = List.of("198.18.1.1");
        assertProblems();
    }

    @Test
    void theLongestPrefixDecides() {
        advertise("small", 30, Set.of(), List.of());
        assertProblems("error aggregate-route/small");

        other.addresses = List.of("198.18.0.4");
        assertProblems();
    }

    @Test
    void eachPeerThatGetsTheAggregateNeedsTheHostRoute() {
        connect("tor", "upstream");
        web.routes = List.of(route("b", "tor", "upstream"));
        other.routes = List.of(route("a", "tor", "upstream"));
        advertise("hosts", 32, Set.of("tor"), List.of());
        assertProblems(PROBLEM);

        advertise("upstream", 32, Set.of("upstream"), List.of());
        assertProblems();
    }

    @Test
    void theRouterOfAnotherRackCanLearnTheHostRoute() {
        connect("tor", "rack2");
        other.routes = List.of(route("a", "rack2"), route("b", "tor"));
        assertProblems(PROBLEM);

        advertise("hosts", 32, Set.of(), List.of());
        assertProblems();
    }

    @Test
    void anIpOfTheOtherFamilyKeepsItsOnePath() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        other.addresses = List.of("198.18.0.2", "2001:db8::2");
        assertProblems(PROBLEM);
        cluster.run(TEST).assertHas(0, "one-path 2001:db8::1", "may-drop 198.18.0.1");
        assertFalse(cluster.run(TEST).text().contains("may-drop 2001"));
    }
}
