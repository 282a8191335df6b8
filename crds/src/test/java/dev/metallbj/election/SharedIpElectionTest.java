package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.HomeNode;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Operator;
import dev.metallbj.config.LabelSelector.Requirement;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks the election for an IP that several Services share (behaviour 5.11). */
final class SharedIpElectionTest {
    private static final IpAddress IP = IpAddress.parse("198.51.100.21");

    private List<String> nodes = List.of("n1", "n2", "n3");
    private Members members = Members.EVERY_NODE;
    private RuleSet rules = RuleSet.SET_7;
    private String home = "n1";
    private Placement placement = new Placement("pool", List.of(advertisement(List.of())));

    @Test
    void theNodeThatServesAllServicesOutranksTheHomeNode() {
        assertEquals("n2", winner(local("dns-a", "n1", "n2", "n3"), local("dns-b", "n2")));
        assertEquals("n2", winner(local("dns-a", "n2"), local("dns-b", "n1", "n2", "n3")));
        assertEquals("n3", winner(cluster("dns-a"), local("dns-b", "n3")));
    }

    @Test
    void theClassicRulesElectForEachServiceAlone() {
        rules = RuleSet.CLASSIC;
        ServiceView first = local("dns-a", "n1", "n2");
        assertSame(first, Election.withSharers(first, List.of(first, local("dns-b", "n2")), placement, rules));
    }

    @Test
    void withoutACommonNodeTheOneThatServesMostWins() {
        assertEquals("n2", winner(local("a", "n1"), local("b", "n2"), local("c", "n2", "n3")));
    }

    @Test
    void aTieLeavesTheIpOnItsHomeNode() {
        for (String node : List.of("n1", "n2")) {
            home = node;
            assertEquals(node, winner(local("dns-a", "n1"), local("dns-b", "n2")));
        }
    }

    @Test
    void theServiceThatIsLeftOutLearnsOfTheOthers() {
        List<ServiceView> all = List.of(local("dns-a", "n1"), local("dns-b", "n2"));
        ServiceView first = shared(all.get(0), all);
        ServiceView second = shared(all.get(1), all);

        assertEquals(decide(first), Election.resultFor(first, decide(first), Optional.of("n1")));
        Unannounced failure = new Unannounced(
                Reason.NO_CANDIDATE, List.of(new Decision.Excluded(Exclusion.NO_LOCAL_ENDPOINT, List.of("n1"))));
        assertEquals(failure, Election.resultFor(second, decide(second), Optional.of("n1")));
        assertEquals(
                "LB IP \"198.51.100.21\" is shared, and no eligible node has endpoints of all its Services, so it is"
                        + " announced from a node without an endpoint of this one: default/dns-a on n1; default/dns-b"
                        + " on n2; use Pod affinity to run Pods of all these Services on one node, or give this Service"
                        + " its own IP",
                AnnounceFailedMessage.of(second, Optional.of(placement), failure));
    }

    @Test
    void aServiceThatIsScaledToZeroDoesNotAffectTheOthers() {
        List<ServiceView> all = List.of(local("a"), local("b", "n3"));
        ServiceView empty = shared(all.getFirst(), all);

        assertEquals("n3", winner(all));
        assertEquals(
                new Unannounced(Reason.NO_ENDPOINTS, List.of()),
                Election.resultFor(empty, decide(empty), Optional.of("n3")));
        assertEquals(
                new Unannounced(Reason.NO_ENDPOINTS, List.of()),
                decide(shared(local("a"), List.of(local("a"), local("b")))));
    }

    @Test
    void theOtherServicesKeepWorkingWhenTheCommonNodeFails() {
        members = Members.of(Set.of("n1", "n3"));
        assertEquals("n3", winner(local("a", "n2"), local("b", "n2", "n3")));
        assertEquals("n1", winner(local("a", "n2"), cluster("b")));
    }

    @Test
    void aTerminatingEndpointKeepsTheIpUntilAnotherNodeServesAllServices() {
        ServiceView rolling = local("b").withEndpoints(new Endpoints(true, Set.of("n1", "n2"), Set.of("n2")));
        assertEquals("n1", winner(local("a", "n1"), rolling));

        List<ServiceView> all = List.of(local("a", "n1", "n2"), rolling);
        assertEquals("n2", winner(all));
        assertTrue(shared(rolling, all).lacksReadyEndpoint("n1"));
        assertFalse(shared(rolling, all).lacksReadyEndpoint("n2"));
    }

    @Test
    void aServiceThatMayNotBeAnnouncedDoesNotCount() {
        LabelSelector onlyB = new LabelSelector(List.of(new Requirement("app", Operator.IN, Set.of("b"))));
        placement = new Placement("pool", List.of(advertisement(List.of()), advertisement(List.of(onlyB))));
        List<ServiceView> all = List.of(local("a", "n1", "n2"), local("b", "n2"));

        assertEquals(Optional.of("n1"), decide(shared(all.get(0), all)).winnerIfAny());
        assertEquals(
                new Unannounced(Reason.SHARED_IP_WITH_SERVICE_SELECTOR, List.of()), decide(shared(all.get(1), all)));
    }

    @Test
    void theMessageFitsIntoAnEvent() {
        String[] names =
                IntStream.range(0, 9).mapToObj(i -> "n".repeat(250) + i).toArray(String[]::new);
        List<ServiceView> all =
                IntStream.range(0, 9).mapToObj(i -> local("s" + i, names)).toList();
        String message = AnnounceFailedMessage.ofSharedIp(IP, new SharedIp(all));
        assertTrue(message.length() <= AnnounceFailedMessage.MAX_LENGTH, message);
        assertTrue(message.contains("default/s0 on n"), message);
    }

    /** Large clusters take another path, which ranks only some of the nodes. */
    @Test
    void noNodeServesMoreServicesThanTheWinner() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            nodes = IntStream.range(0, seed % 3 == 0 ? 200 : 5)
                    .mapToObj(i -> "n" + i)
                    .toList();
            home = nodes.get(random.nextInt(nodes.size()));
            List<ServiceView> all = new ArrayList<>(List.of(local("fixed", "n0")));
            for (int i = random.nextInt(4); i >= 0; i--) {
                double share = random.nextDouble();
                String[] some =
                        nodes.stream().filter(_ -> random.nextDouble() < share).toArray(String[]::new);
                all.add(random.nextInt(5) == 0 ? cluster("s" + i) : local("s" + i, some));
            }
            all.set(0, seed % 2 == 0 ? all.getFirst() : cluster("fixed"));

            long served = countServed(all, winner(all));
            for (String node : nodes) {
                assertTrue(countServed(all, node) <= served, "seed " + seed + ", " + node);
            }
        }
    }

    private static long countServed(List<ServiceView> all, String node) {
        return all.stream().filter(service -> service.canServeFrom(node)).count();
    }

    private String winner(ServiceView... all) {
        return winner(List.of(all));
    }

    /** Also checks that the election has the same winner for each of the Services. */
    private String winner(List<ServiceView> all) {
        Set<String> winners = new HashSet<>();
        all.forEach(service ->
                winners.add(decide(shared(service, all)).winnerIfAny().orElseThrow()));
        assertEquals(1, winners.size(), winners::toString);
        return winners.iterator().next();
    }

    private ServiceView shared(ServiceView service, List<ServiceView> all) {
        return Election.withSharers(service, all, placement, rules).withHome(Optional.of(new HomeNode(home, 1)));
    }

    private Decision decide(ServiceView service) {
        List<NodeView> views = nodes.stream()
                .map(name -> new NodeView(name, Map.of(), false, false))
                .toList();
        return Election.decide(
                service, placement, new NodeSnapshot(views, members, false, rules), NodeOrder.of(IP, nodes));
    }

    private static ServiceView local(String name, String... endpoints) {
        return service(name, TrafficPolicy.LOCAL, new Endpoints(endpoints.length > 0, Set.of(endpoints)));
    }

    private static ServiceView cluster(String name) {
        return service(name, TrafficPolicy.CLUSTER, new Endpoints(true, Set.of("n1")));
    }

    private static ServiceView service(String name, TrafficPolicy policy, Endpoints endpoints) {
        return new ServiceView("default", name, Map.of("app", name), policy, true, List.of(IP), endpoints);
    }

    private static Layer2Advertisement advertisement(List<LabelSelector> serviceSelectors) {
        return new Layer2Advertisement(
                "advertisement", List.of(), List.of(), List.of(), List.of(), serviceSelectors, List.of());
    }
}
