package dev.metallbj.speaker.bgp.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BgpObjects;
import dev.metallbj.crd.bgp.BgpParser;
import dev.metallbj.crd.bgp.ParsedBgp;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.election.ServiceView.TrafficPolicy;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks whether a node announces a Service over BGP, and which routes each peer receives. */
class RouteRulesTest {
    private static final KubernetesSerialization YAML = new KubernetesSerialization();
    private static final String IPV4 = "203.0.113.77";
    private static final String IPV6 = "2001:db8:7::77";

    private final List<BGPPeer> peers = new ArrayList<>();
    private final List<BGPAdvertisement> advertisements = new ArrayList<>();
    private final RouteTable table = new RouteTable();
    private NodeView node = new NodeView("worker", Map.of("rack", "a"), false, false);
    private boolean ignoreExcludeLabel;
    private boolean hasAvailableNode = true;
    private Optional<IpAddress> uncarried = Optional.empty();
    private TrafficPolicy policy = TrafficPolicy.CLUSTER;
    private Endpoints endpoints = new Endpoints(true, Set.of("elsewhere"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ipAddressPools: [lan]                           | announce
            ipAddressPools: [wan]                           | notOwner
            nodeSelectors: [{matchLabels: {rack: a}}]       | announce
            nodeSelectors: [{matchLabels: {rack: b}}]       | notOwner
            serviceSelectors: [{matchLabels: {app: web}}]   | announce
            serviceSelectors: [{matchLabels: {app: dns}}]   | noMatchingAdvertisement
            """)
    void anAdvertisementMustSelectThePoolTheNodeAndTheService(String spec, String outcome) {
        advertisement("edge", spec);
        assertEquals(outcome, decide(IPV4));
    }

    @Test
    void allAddressesMustBeInAPool() {
        advertisement("edge", "");
        assertEquals("ipNotAllowed", decide("192.0.2.1"));
        assertEquals("ipNotAllowed", decide(IPV4, "2001:db8:8::1"));
    }

    @Test
    void anUnavailableOrExcludedNodeDoesNotAnnounce() {
        advertisement("edge", "");
        node = new NodeView("worker", Map.of(NodeView.EXCLUDE_LABEL, ""), true, false);
        assertEquals("nodeNetworkUnavailable", decide(IPV4));
        node = new NodeView("worker", Map.of(NodeView.EXCLUDE_LABEL, ""), false, false);
        assertEquals("nodeLabeledExcludeBalancers", decide(IPV4));
        ignoreExcludeLabel = true;
        assertEquals("announce", decide(IPV4));
    }

    @Test
    void anUnavailableNodeAnnouncesWhatNoOtherNodeCanServe() {
        advertisement("edge", "");
        node = new NodeView("worker", Map.of(), true, false);
        assertEquals("nodeNetworkUnavailable", decide(IPV4));
        hasAvailableNode = false;
        assertEquals("announce", decide(IPV4));
    }

    @Test
    void theTrafficPolicyDecidesWhichEndpointsCount() {
        advertisement("edge", "");
        policy = TrafficPolicy.LOCAL;
        assertEquals("noLocalEndpoints", decide(IPV4));
        endpoints = new Endpoints(true, Set.of("worker"));
        assertEquals("announce", decide(IPV4));
        endpoints = Endpoints.NONE;
        assertEquals("noLocalEndpoints", decide(IPV4));
        policy = TrafficPolicy.CLUSTER;
        assertEquals("noEndpoints", decide(IPV4));
    }

    @Test
    void aNodeWithOnlyTerminatingLocalEndpointsAdvertisesAtTheLowestPreference() {
        peer("tor", "peerAddress: 192.0.2.1");
        advertisement("edge", "localPref: 250, communities: ['1:1']");
        endpoints = new Endpoints(true, Set.of("worker", "elsewhere"), Set.of("elsewhere"));
        decide(IPV4);
        assertEquals(
                List.of("tor 203.0.113.77/32 250 [1:1]"), routes(), "with Cluster, the node forwards to other nodes");
        policy = TrafficPolicy.LOCAL;
        decide(IPV4);
        assertEquals(List.of("tor 203.0.113.77/32 0 [1:1, 65535:0]"), routes());
        endpoints = new Endpoints(true, Set.of("worker"));
        decide(IPV4);
        assertEquals(List.of("tor 203.0.113.77/32 250 [1:1]"), routes());
    }

    @Test
    void anIpIsUncarriedIfNoPeerOfItsAdvertisementsCarriesItsFamily() {
        advertisement("edge", "peers: [four, dual]");
        decide(IPV4, IPV6);
        assertEquals(Optional.empty(), uncarried, "a node without peers is not meant to advertise");
        peer("four", "peerAddress: 192.0.2.1");
        peer("unlisted", "peerAddress: '2001:db8::1'");
        decide(IPV4, IPV6);
        assertEquals(Optional.of(IpAddress.parse(IPV6)), uncarried);
        decide(IPV4);
        assertEquals(Optional.empty(), uncarried);
        peer("dual", "peerAddress: 192.0.2.2, dualStackAddressFamily: true");
        decide(IPV4, IPV6);
        assertEquals(Optional.empty(), uncarried);
    }

    @Test
    void aSessionCarriesItsOwnFamilyUnlessItIsDualStackOrUnnumbered() {
        peer("dual", "peerAddress: 192.0.2.1, dualStackAddressFamily: true");
        peer("four", "peerAddress: 192.0.2.2");
        peer("link", "interface: swp1");
        peer("six", "peerAddress: '2001:db8::1'");
        advertisement("edge", "");
        decide(IPV4, IPV6);
        assertEquals(
                List.of(
                        "dual 2001:db8:7::77/128 100 []",
                        "dual 203.0.113.77/32 100 []",
                        "four 203.0.113.77/32 100 []",
                        "link 2001:db8:7::77/128 100 []",
                        "link 203.0.113.77/32 100 []",
                        "six 2001:db8:7::77/128 100 []"),
                routes());
        decide(IPV6);
        assertEquals(
                List.of("dual", "link", "six"),
                table.get("shop/web").orElseThrow().peers());
    }

    @Test
    void advertisementsApplyToTheirPeersAndMergeOnTheSamePrefix() {
        peer("spine", "peerAddress: 192.0.2.1");
        peer("tor", "peerAddress: 192.0.2.2");
        peer("unlisted", "peerAddress: 192.0.2.3");
        peer("unselected", "peerAddress: 192.0.2.4, nodeSelectors: [{matchLabels: {rack: b}}]");
        advertisement("both", "peers: [spine, tor, unselected], localPref: 70, communities: ['1:1']");
        advertisement("tor-only", "peers: [tor], localPref: 70, communities: ['1:1', 'large:1:2:3']");
        decide(IPV4);
        assertEquals(List.of("spine 203.0.113.77/32 70 [1:1]", "tor 203.0.113.77/32 70 [1:1, large:1:2:3]"), routes());
    }

    @Test
    void eachPeerGetsTheLongestPathOfItsAdvertisementsEvenWhileTheNodeDrains() {
        peer("primary", "peerAddress: 192.0.2.1");
        peer("standby", "peerAddress: 192.0.2.2");
        advertisement("direct", "peers: [primary]");
        advertisement("long", "peers: [standby], asPathPrepend: 3");
        decide(IPV4);
        assertEquals(Map.of("primary", 0, "standby", 3), prepends());
        assertEquals(Set.of(), table.conflicting(table.get("shop/web").orElseThrow()));

        advertisement("short", "peers: [standby], asPathPrepend: 1, serviceSelectors: [{matchLabels: {app: web}}]");
        policy = TrafficPolicy.LOCAL;
        endpoints = new Endpoints(true, Set.of("worker", "elsewhere"), Set.of("elsewhere"));
        decide(IPV4);
        assertEquals(Map.of("primary", 0, "standby", 3), prepends());
        assertEquals(
                Set.of("asPathPrepend"),
                table.conflictingFields(table.get("shop/web").orElseThrow()));
    }

    private Map<String, Integer> prepends() {
        return table.takeChanges().values().stream()
                .flatMap(route -> route.byPeer().entrySet().stream())
                .collect(Collectors.toMap(
                        Map.Entry::getKey, entry -> entry.getValue().asPathPrepend()));
    }

    @Test
    void eachAggregationLengthYieldsItsOwnRoute() {
        peer("tor", "peerAddress: 192.0.2.1, dualStackAddressFamily: true");
        advertisement("host", "localPref: 250");
        advertisement("block", "aggregationLength: 26, aggregationLengthV6: 124");
        decide(IPV4, IPV6);
        assertEquals(
                List.of(
                        "tor 2001:db8:7::70/124 100 []",
                        "tor 2001:db8:7::77/128 250 []",
                        "tor 203.0.113.64/26 100 []",
                        "tor 203.0.113.77/32 250 []"),
                routes());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            203.0.113.0/24                  | 203.0.113.77/32 | announce
            203.0.113.0/24                  | 192.0.2.0/28    | announce
            203.0.113.0/24, 192.0.2.0/28    | 198.51.100.0/24 | announce
            203.0.113.0/24, 203.0.113.77/32 | 198.51.100.0/24 | announce
            203.0.113.0/240                 | 192.0.2.0/28    | announce
            203.0.113.64/28                 | 198.51.100.0/24 | notOwner
            203.0.113.64/28, 192.0.2.0/24   | 198.51.100.0/24 | notOwner
            """)
    void anAggregateIsWithheldOnlyForTheEntriesThatItExceeds(String lan, String other, String outcome) {
        peer("tor", "peerAddress: 192.0.2.1");
        advertisement("block", "aggregationLength: 24");
        Config pools = ConfigParser.parseUsable(
                List.of(
                        resource(IPAddressPool.class, "lan", "addresses: [" + lan + "]"),
                        resource(IPAddressPool.class, "another", "addresses: [" + other + "]")),
                List.of(),
                List.of());
        ParsedBgp parsed = parse(pools);
        assertEquals(1, parsed.problems().size(), parsed::toString);
        assertEquals(outcome, decide(pools, parsed, IPV4));
    }

    private void peer(String name, String spec) {
        peers.add(resource(BGPPeer.class, name, "myASN: 64496, peerASN: 64496, " + spec));
    }

    private void advertisement(String name, String spec) {
        advertisements.add(resource(BGPAdvertisement.class, name, spec));
    }

    /** Puts the decision for a Service with these addresses into the table, and returns "announce" or the reason. */
    private String decide(String... ips) {
        IPAddressPool pool = resource(IPAddressPool.class, "lan", "addresses: [203.0.113.0/24, '2001:db8:7::/64']");
        Config pools = assertInstanceOf(ParsedConfig.Valid.class, ConfigParser.parse(List.of(pool), List.of()))
                .config();
        ParsedBgp parsed = parse(pools);
        assertEquals(List.of(), parsed.problems());
        return decide(pools, parsed, ips);
    }

    private ParsedBgp parse(Config pools) {
        return BgpParser.parse(
                new BgpObjects(peers, advertisements, List.of(), List.of(), Map.of()),
                pools.pools(),
                node.labels(),
                BgpConfig.EMPTY);
    }

    private String decide(Config pools, ParsedBgp parsed, String... ips) {
        ServiceView service = new ServiceView(
                "shop",
                "web",
                Map.of("app", "web"),
                policy,
                false,
                Stream.of(ips).map(IpAddress::parse).toList(),
                endpoints,
                Optional.empty(),
                "lan",
                Optional.empty());
        RouteRules rules = new RouteRules(pools, parsed.config(), node, ignoreExcludeLabel);
        RouteDecision decision = rules.decide(service, rules.place(service), _ -> hasAvailableNode);
        uncarried =
                decision instanceof RouteDecision.Announce announce ? rules.uncarriedIp(announce) : Optional.empty();
        table.configure(parsed.config());
        table.put("shop/web", decision);
        return decision instanceof RouteDecision.Withhold(String reason) ? reason : "announce";
    }

    /** Returns each changed route as peer, prefix, local preference and communities, sorted. */
    private List<String> routes() {
        List<String> routes = new ArrayList<>();
        table.takeChanges()
                .forEach((prefix, route) -> route.byPeer()
                        .forEach((peer, path) ->
                                routes.add(peer + " " + prefix + " " + path.localPref() + " " + path.communities())));
        return routes.stream().sorted().toList();
    }

    private static <T> T resource(Class<T> kind, String name, String spec) {
        return YAML.unmarshal("metadata: {name: " + name + "}\nspec: {" + spec + "}", kind);
    }
}
