package dev.metallbj.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Operator;
import dev.metallbj.config.LabelSelector.Requirement;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.config.Layer2Advertisement.PreferredNodes;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Decision.Excluded;
import dev.metallbj.election.Decision.Reason;
import dev.metallbj.election.Decision.Unannounced;
import dev.metallbj.election.EndpointView.Condition;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks each rule of behaviour 5 on three nodes. */
final class ElectionTest {
    private static final IpAddress IP = IpAddress.parse("192.0.2.10");
    private static final Endpoints SOMEWHERE = new Endpoints(true, Set.of("b"));
    private static final NodeOrder ORDER = NodeOrder.of(IP, List.of("a", "b", "c"));
    private static final String FIRST = ORDER.nodes().get(0);
    private static final String SECOND = ORDER.nodes().get(1);
    private static final String THIRD = ORDER.nodes().get(2);

    private static final Set<IpFamily> IPV4 = Set.of(IpFamily.IPV4);
    private static final Set<IpFamily> BOTH = Set.of(IpFamily.IPV4, IpFamily.IPV6);

    private static final Layer2Advertisement EVERYWHERE = advertisement().build();

    private Members members = Members.EVERY_NODE;
    private boolean ignoreExcludeLabel;
    private Set<String> notReady = Set.of();
    private RuleSet rules = RuleSet.CLASSIC;
    private Map<String, Interfaces> interfacesUp = Map.of();
    private Map<String, NodeReachability> reach = Map.of();
    private Set<Integer> servicesFirst = Set.of();
    private final List<NodeView> nodes = new ArrayList<>(List.of(node("a"), node("b"), node("c")));
    private ServiceView service = service(TrafficPolicy.CLUSTER, false, SOMEWHERE);

    @Test
    void theLowestHashWinsAndTheRestFollow() {
        Announce announce = announce(EVERYWHERE);
        assertEquals(FIRST, announce.winner());
        assertEquals(Optional.of(SECOND), announce.successor());
        assertEquals(ORDER.nodes(), announce.ranking());
        assertEquals(Interfaces.ALL, announce.interfaces());
        assertEquals("pool", announce.pool());
    }

    @Test
    void noNodeAnnouncesWithoutAServingEndpoint() {
        service = service(TrafficPolicy.CLUSTER, false, Endpoints.NONE);
        assertUnannounced(Reason.NO_ENDPOINTS, EVERYWHERE);
    }

    @Test
    void readyOrServingEndpointsCanServe() {
        assertTrue(endpoint(Condition.TRUE, Condition.FALSE).canServe());
        assertTrue(endpoint(Condition.UNSET, Condition.FALSE).canServe());
        assertTrue(endpoint(Condition.FALSE, Condition.TRUE).canServe());
        assertEquals(
                Endpoints.NONE,
                Endpoints.of(List.of(
                        endpoint(Condition.FALSE, Condition.FALSE), endpoint(Condition.FALSE, Condition.UNSET))));
        EndpointView nowhere = new EndpointView(Optional.empty(), Condition.TRUE, Condition.UNSET);
        assertEquals(
                new Endpoints(true, Set.of("b")),
                Endpoints.of(List.of(nowhere, endpoint(Condition.TRUE, Condition.TRUE))));
    }

    @Test
    void noNodeAnnouncesWithoutAnAdvertisement() {
        assertUnannounced(Reason.NO_MATCHING_ADVERTISEMENT);
        assertUnannounced(
                Reason.NO_MATCHING_ADVERTISEMENT,
                advertisement().forServices("app", "other").build());
    }

    @Test
    void aSharedAddressAndServiceSelectorsExcludeEachOther() {
        service = service(TrafficPolicy.CLUSTER, true, SOMEWHERE);
        Layer2Advertisement forWeb = advertisement().forServices("app", "web").build();
        assertUnannounced(Reason.SHARED_IP_WITH_SERVICE_SELECTOR, EVERYWHERE, forWeb);
        assertEquals(
                FIRST,
                announce(EVERYWHERE, advertisement().forServices("app", "other").build())
                        .winner());
        rules = RuleSet.CLASSIC_0_16;
        assertEquals(FIRST, announce(EVERYWHERE, forWeb).winner());
    }

    @Test
    void serviceSelectorsDidNotExistBefore016() {
        Layer2Advertisement forOthers =
                advertisement().forServices("app", "other").build();
        rules = RuleSet.CLASSIC_0_15;
        assertEquals(FIRST, announce(forOthers).winner());
    }

    @Test
    void everyRuleRemovesItsNode() {
        members = Members.of(Set.of(SECOND, THIRD));
        assertEquals(List.of(SECOND, THIRD), announce(EVERYWHERE).ranking());
        change(new NodeView(SECOND, Map.of("name", SECOND), true, false));
        assertEquals(List.of(THIRD), announce(EVERYWHERE).ranking());
        change(new NodeView(THIRD, Map.of("name", THIRD, NodeView.EXCLUDE_LABEL, "false"), false, false));
        assertEquals(
                List.of(
                        new Excluded(Exclusion.NO_LIVE_SPEAKER, List.of(FIRST)),
                        new Excluded(Exclusion.NETWORK_UNAVAILABLE, List.of(SECOND)),
                        new Excluded(Exclusion.EXCLUDED_BY_LABEL, List.of(THIRD))),
                unannounced(EVERYWHERE).excluded());
        ignoreExcludeLabel = true;
        assertEquals(List.of(THIRD), announce(EVERYWHERE).ranking());
        assertEquals(
                Optional.of(FIRST),
                Election.decide(
                                service,
                                new Placement("pool", List.of(EVERYWHERE)),
                                snapshot().withMembers(members.with(FIRST)),
                                ORDER)
                        .winnerIfAny());
    }

    @Test
    void selectorsAndLocalEndpointsRemoveNodes() {
        service = service(TrafficPolicy.LOCAL, false, new Endpoints(true, Set.of(FIRST, SECOND)));
        Layer2Advertisement notFirst = advertisement().on(SECOND).and(THIRD).build();
        assertEquals(List.of(SECOND), announce(notFirst).ranking());
        service = service(TrafficPolicy.LOCAL, false, new Endpoints(true, Set.of(FIRST)));
        List<String> others = List.of(SECOND, THIRD).stream().sorted().toList();
        assertEquals(
                List.of(
                        new Excluded(Exclusion.NOT_SELECTED, List.of(FIRST)),
                        new Excluded(Exclusion.NO_LOCAL_ENDPOINT, others)),
                unannounced(notFirst).excluded());
    }

    @Test
    void aCordonedNodeStillAnnouncesUnderClassicRules() {
        change(new NodeView(FIRST, Map.of(), false, true));
        assertEquals(FIRST, announce(EVERYWHERE).winner());
    }

    @Test
    void underSetSevenTheAbilityToForwardRanksAheadOfCordonsAndPreferences() {
        change(new NodeView(FIRST, node(FIRST).labels(), true, false));
        notReady = Set.of(SECOND);
        change(new NodeView(THIRD, node(THIRD).labels(), false, true));
        Layer2Advertisement preferFirst = advertisement().prefer(100, FIRST).build();
        assertEquals(List.of(SECOND, THIRD), announce(preferFirst).ranking());
        rules = RuleSet.SET_7;
        assertEquals(List.of(THIRD, SECOND, FIRST), announce(preferFirst).ranking());
    }

    @Test
    void underSetSevenACordonedNodeRanksLastEvenIfPreferred() {
        rules = RuleSet.SET_7;
        change(new NodeView(FIRST, node(FIRST).labels(), false, true));
        assertEquals(List.of(SECOND, THIRD, FIRST), announce(EVERYWHERE).ranking());
        Layer2Advertisement preferFirst = advertisement().prefer(100, FIRST).build();
        assertEquals(List.of(SECOND, THIRD, FIRST), announce(preferFirst).ranking());
        Layer2Advertisement onlyFirst = advertisement().on(FIRST).build();
        assertEquals(List.of(FIRST), announce(onlyFirst).ranking());
    }

    @Test
    void preferenceRanksBeforeTheHash() {
        Layer2Advertisement preferThird = advertisement().prefer(1, THIRD).build();
        assertEquals(List.of(THIRD, FIRST, SECOND), announce(preferThird).ranking());
        Layer2Advertisement preferSecondTwice =
                advertisement().prefer(50, SECOND).prefer(50, SECOND).build();
        assertEquals(
                List.of(SECOND, THIRD, FIRST),
                announce(preferSecondTwice, advertisement().prefer(99, THIRD).build())
                        .ranking());
        rules = RuleSet.CLASSIC_0_16;
        assertEquals(ORDER.nodes(), announce(preferThird).ranking());
    }

    @Test
    void aPreferenceCountsOnlyOnNodesThatItsAdvertisementSelects() {
        Layer2Advertisement firstOnly =
                advertisement().on(FIRST).prefer(100, THIRD).build();
        assertEquals(ORDER.nodes(), announce(EVERYWHERE, firstOnly).ranking());
    }

    @Test
    void interfacesAreThoseOfTheWinnersAdvertisements() {
        Layer2Advertisement eth0 = advertisement().interfaces("eth0").build();
        Layer2Advertisement onFirst =
                advertisement().on(FIRST).interfaces("eth1", "eth0").build();
        Layer2Advertisement onSecond =
                advertisement().on(SECOND).interfaces("eth2").build();
        assertEquals(
                Interfaces.named(Set.of("eth0", "eth1")),
                announce(eth0, onFirst, onSecond).interfaces());
        assertEquals(
                Interfaces.all(Set.of("eth0", "eth1")),
                announce(eth0, onFirst, EVERYWHERE).interfaces());
    }

    @Test
    void underSetSevenANodeWithoutAnAllowedInterfaceIsNoCandidate() {
        Layer2Advertisement eth0 = advertisement().interfaces("eth0").build();
        Layer2Advertisement onFirst =
                advertisement().on(FIRST).interfaces("eth1").build();
        interfacesUp = Map.of(FIRST, Interfaces.named(Set.of("eth1")), SECOND, Interfaces.named(Set.of("eth1")));
        assertEquals(ORDER.nodes(), announce(eth0).ranking(), "classic rules ignore interface state");
        rules = RuleSet.SET_7;
        assertEquals(List.of(THIRD), announce(eth0).ranking());
        assertEquals(List.of(FIRST, THIRD), announce(eth0, onFirst).ranking(), "the union of its advertisements");
        assertEquals(ORDER.nodes(), announce(EVERYWHERE).ranking());
        interfacesUp = Map.of(FIRST, Interfaces.named(Set.of()), SECOND, Interfaces.ALL);
        assertEquals(List.of(SECOND, THIRD), announce(EVERYWHERE).ranking());
        assertEquals(List.of(SECOND, THIRD), announce(eth0).ranking());
    }

    @Test
    void theInterfaceRuleIsCheckedLast() {
        rules = RuleSet.SET_7;
        interfacesUp = Map.of(
                FIRST,
                Interfaces.named(Set.of()),
                SECOND,
                Interfaces.named(Set.of()),
                THIRD,
                Interfaces.named(Set.of()));
        members = Members.of(Set.of(FIRST, SECOND));
        List<String> down = List.of(FIRST, SECOND).stream().sorted().toList();
        assertEquals(
                List.of(
                        new Excluded(Exclusion.NO_LIVE_SPEAKER, List.of(THIRD)),
                        new Excluded(Exclusion.NO_INTERFACE, down)),
                unannounced(EVERYWHERE).excluded());
    }

    @Test
    void otherMembersKeepTheirInterfaces() {
        rules = RuleSet.SET_7;
        members = Members.of(Set.of(THIRD));
        interfacesUp = Map.of(FIRST, Interfaces.named(Set.of()), THIRD, Interfaces.named(Set.of()));
        Decision decision = Election.decide(
                service,
                new Placement("pool", List.of(EVERYWHERE)),
                snapshot().withMembers(members.with(FIRST).with(SECOND)),
                ORDER);
        assertEquals(Optional.of(SECOND), decision.winnerIfAny());
    }

    @Test
    void underSetSevenNodesInTheNetworkOfTheAddressComeFirst() {
        reach = Map.of(
                FIRST, on("eth0", BOTH, "198.51.100.0/24"),
                SECOND, on("eth1", BOTH, "192.0.2.0/24", "203.0.113.0/24"),
                THIRD, on("eth0", BOTH, "192.0.2.0/25"));
        rules = RuleSet.CLASSIC;
        assertEquals(ORDER.nodes(), announce(EVERYWHERE).ranking());
        rules = RuleSet.SET_7;
        assertEquals(List.of(SECOND, THIRD, FIRST), announce(EVERYWHERE).ranking());
        Layer2Advertisement eth0 = advertisement().interfaces("eth0").build();
        assertEquals(List.of(THIRD, FIRST, SECOND), announce(eth0).ranking(), "only where it may be announced");
        assertEquals(
                List.of(SECOND, THIRD, FIRST),
                announce(advertisement().prefer(100, FIRST).build()).ranking(),
                "before preferences");
        members = Members.of(Set.of(FIRST));
        assertEquals(List.of(FIRST), announce(EVERYWHERE).ranking(), "it is the only live node");
    }

    @Test
    void underSetSevenNodesThatReplyInAllFamiliesRankFirst() {
        rules = RuleSet.SET_7;
        reach = Map.of(FIRST, on("eth0", IPV4), SECOND, on("eth0", BOTH), THIRD, on("eth0", BOTH));
        assertEquals(ORDER.nodes(), announce(EVERYWHERE).ranking(), "the service has IPv4 only");
        service = new ServiceView(
                "default",
                "web",
                Map.of(),
                TrafficPolicy.CLUSTER,
                false,
                List.of(IP, IpAddress.parse("2001:db8::10")),
                SOMEWHERE);
        assertEquals(List.of(SECOND, THIRD, FIRST), announce(EVERYWHERE).ranking());
        change(new NodeView(SECOND, Map.of(), false, true));
        assertEquals(List.of(THIRD, SECOND, FIRST), announce(EVERYWHERE).ranking(), "families rank before cordoning");
    }

    @Test
    void underSetSevenAStartingNodeRanksLastUnlessOnlyItIsInTheSubnet() {
        rules = RuleSet.SET_7;
        NodeReachability there = on("eth0", BOTH, "192.0.2.0/24");
        NodeReachability starting = new NodeReachability(true, true, there.interfaces());
        reach = Map.of(FIRST, starting, SECOND, there, THIRD, there);
        assertEquals(List.of(SECOND, THIRD, FIRST), announce(EVERYWHERE).ranking());
        reach = Map.of(FIRST, starting, SECOND, on("eth0", BOTH), THIRD, on("eth0", BOTH));
        assertEquals(ORDER.nodes(), announce(EVERYWHERE).ranking());
    }

    /**
     * A speaker that is not in gossip has no reports from the others either, and both sides must elect the same node.
     */
    @Test
    void underSetSevenReportsAreIgnoredWhileOneIsMissing() {
        rules = RuleSet.SET_7;
        reach = Map.of(SECOND, on("eth0", BOTH, "192.0.2.0/24"), THIRD, on("eth0", BOTH));
        assertEquals(ORDER.nodes(), announce(EVERYWHERE).ranking());
        members = Members.of(Set.of(SECOND, THIRD));
        reach = Map.of(SECOND, on("eth0", BOTH), THIRD, on("eth0", BOTH, "192.0.2.0/24"));
        assertEquals(List.of(THIRD, SECOND), announce(EVERYWHERE).ranking());
    }

    @Test
    void underSetSevenAnAddressOfANodeIsAnnouncedByItAlone() {
        change(new NodeView(THIRD, node(THIRD).labels(), false, false, List.of(IP)));
        rules = RuleSet.CLASSIC;
        assertEquals(ORDER.nodes(), announce(EVERYWHERE).ranking());
        rules = RuleSet.SET_7;
        assertEquals(List.of(THIRD), announce(EVERYWHERE).ranking());
        members = Members.of(Set.of(FIRST, SECOND));
        assertEquals(
                List.of(
                        new Excluded(Exclusion.NO_LIVE_SPEAKER, List.of(THIRD)),
                        new Excluded(
                                Exclusion.ADDRESS_OF_ANOTHER_NODE,
                                List.of(FIRST, SECOND).stream().sorted().toList())),
                unannounced(EVERYWHERE).excluded());
        servicesFirst = Set.of(NetworkDigest.of(IP).digest());
        assertEquals(List.of(FIRST, SECOND), announce(EVERYWHERE).ranking());
    }

    @Test
    void aUnionContainsTheInterfacesOfBothSets() {
        Interfaces eth0 = Interfaces.named(Set.of("eth0"));
        Interfaces both = eth0.union(Interfaces.named(Set.of("eth1")));
        assertTrue(both.contains("eth0") && both.contains("eth1") && !both.contains("eth2"));
        assertEquals(Interfaces.all(Set.of("eth0")), eth0.union(Interfaces.ALL));
        assertEquals(Interfaces.all(Set.of("eth0")), Interfaces.ALL.union(eth0));
    }

    @Test
    void rejectsAnOrderForAnotherIp() {
        NodeOrder other = NodeOrder.of(IpAddress.parse("192.0.2.11"), List.of("a", "b", "c"));
        Placement placement = new Placement("pool", List.of(EVERYWHERE));
        assertThrows(IllegalArgumentException.class, () -> Election.decide(service, placement, snapshot(), other));
    }

    @Test
    void nodesOfAnOldOrderAreNoCandidates() {
        nodes.removeIf(node -> node.name().equals(FIRST));
        assertEquals(List.of(SECOND, THIRD), announce(EVERYWHERE).ranking());
    }

    private static NodeReachability on(String interfaceName, Set<IpFamily> families, String... networks) {
        List<NetworkDigest> digests = Arrays.stream(networks)
                .map(text -> text.split("/"))
                .map(parts -> NetworkDigest.containing(IpAddress.parse(parts[0]), Integer.parseInt(parts[1])))
                .toList();
        return new NodeReachability(
                false, true, List.of(new NodeReachability.ReachableInterface(interfaceName, families, digests)));
    }

    private Announce announce(Layer2Advertisement... advertisements) {
        return switch (decide(advertisements)) {
            case Announce announce -> announce;
            case Unannounced unannounced -> throw new AssertionError(unannounced);
        };
    }

    private Unannounced unannounced(Layer2Advertisement... advertisements) {
        return switch (decide(advertisements)) {
            case Unannounced unannounced -> unannounced;
            case Announce announce -> throw new AssertionError(announce);
        };
    }

    private void assertUnannounced(Reason reason, Layer2Advertisement... advertisements) {
        assertEquals(new Unannounced(reason, List.of()), decide(advertisements));
    }

    private Decision decide(Layer2Advertisement... advertisements) {
        return Election.decide(service, new Placement("pool", List.of(advertisements)), snapshot(), ORDER);
    }

    private NodeSnapshot snapshot() {
        return new NodeSnapshot(nodes, members, ignoreExcludeLabel, rules)
                .withInterfacesUp(interfacesUp)
                .withReach(reach)
                .withNotReady(notReady)
                .withServicesFirst(servicesFirst);
    }

    private void change(NodeView node) {
        nodes.removeIf(old -> old.name().equals(node.name()));
        nodes.add(node);
    }

    private static NodeView node(String name) {
        return new NodeView(name, Map.of("name", name), false, false);
    }

    private static EndpointView endpoint(Condition ready, Condition serving) {
        return new EndpointView(Optional.of("b"), ready, serving);
    }

    private static ServiceView service(TrafficPolicy policy, boolean sharesIp, Endpoints endpoints) {
        return new ServiceView("default", "web", Map.of("app", "web"), policy, sharesIp, List.of(IP), endpoints);
    }

    private static AdvertisementBuilder advertisement() {
        return new AdvertisementBuilder();
    }

    /** Builds an advertisement, which selects everything by default. */
    private static final class AdvertisementBuilder {
        private final List<LabelSelector> nodeSelectors = new ArrayList<>();
        private final List<LabelSelector> serviceSelectors = new ArrayList<>();
        private final List<PreferredNodes> preferredNodes = new ArrayList<>();
        private List<String> interfaces = List.of();

        AdvertisementBuilder on(String node) {
            nodeSelectors.add(label("name", node));
            return this;
        }

        AdvertisementBuilder and(String node) {
            return on(node);
        }

        AdvertisementBuilder forServices(String key, String value) {
            serviceSelectors.add(label(key, value));
            return this;
        }

        AdvertisementBuilder prefer(int weight, String node) {
            preferredNodes.add(new PreferredNodes(weight, label("name", node)));
            return this;
        }

        AdvertisementBuilder interfaces(String... names) {
            interfaces = List.of(names);
            return this;
        }

        Layer2Advertisement build() {
            return new Layer2Advertisement(
                    "adv", List.of(), List.of(), nodeSelectors, interfaces, serviceSelectors, preferredNodes);
        }

        private static LabelSelector label(String key, String value) {
            return new LabelSelector(List.of(new Requirement(key, Operator.IN, Set.of(value))));
        }
    }
}
