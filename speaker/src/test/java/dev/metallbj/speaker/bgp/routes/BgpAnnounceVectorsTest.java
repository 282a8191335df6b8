package dev.metallbj.speaker.bgp.routes;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.crd.bgp.BFDProfile;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BgpObjects;
import dev.metallbj.crd.bgp.BgpParser;
import dev.metallbj.crd.bgp.Community;
import dev.metallbj.election.EndpointView;
import dev.metallbj.election.EndpointView.Condition;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.vectors.Vectors;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Compares the routes that each node sends to each peer with MetalLB's. There are two intended differences:
 *
 * <ul>
 *   <li>If local preferences conflict, the highest wins and no Service loses its route.
 *   <li>A route gets local preference 0 and the community 65535:0 if it serves only {@code Local} Services whose
 *       endpoints on the node are all terminating. MetalLB leaves such a route unchanged.
 * </ul>
 */
class BgpAnnounceVectorsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Surefire does not report a test factory that is aborted, but it does report a skipped class. */
    @BeforeAll
    static void skipWithoutVectors() {
        Vectors.text("bgp-announce.json");
    }

    @TestFactory
    Stream<DynamicTest> routesMatchMetalLb() {
        return Vectors.cases("bgp-announce.json").stream()
                .map(one -> dynamicTest(
                        one.path("id").asText(), () -> one.path("nodes").forEach(node -> check(one, node))));
    }

    private static void check(JsonNode one, JsonNode json) {
        NodeView node = new NodeView(
                json.path("name").asText(),
                labels(json),
                json.path("networkUnavailable").asText().equals("True"),
                false);
        Config pools = assertInstanceOf(
                        ParsedConfig.Valid.class,
                        ConfigParser.parse(objects(one, "ipAddressPools", IPAddressPool.class), List.of()))
                .config();
        BgpConfig config = BgpParser.parse(
                        new BgpObjects(
                                objects(one, "bgpPeers", BGPPeer.class),
                                objects(one, "bgpAdvertisements", BGPAdvertisement.class),
                                objects(one, "communities", Community.class),
                                objects(one, "bfdProfiles", BFDProfile.class),
                                Map.of()),
                        pools.pools(),
                        node.labels(),
                        BgpConfig.EMPTY)
                .config();
        RouteRules rules =
                new RouteRules(pools, config, node, one.path("ignoreExcludeLB").asBoolean());
        RouteTable table = new RouteTable();
        table.configure(config);
        Set<String> readyRoutes = new HashSet<>();
        JsonNode expect = one.path("expect").path(node.name());
        for (JsonNode service : one.path("services")) {
            String key = service.path("namespace").asText() + "/"
                    + service.path("name").asText();
            String expected = expect.path("services").path(key).asText();
            if (!expected.equals("conflictingAdvertisements")) {
                // MetalLB withdraws for NetworkUnavailable as if another node could always serve.
                RouteDecision decision = rules.decide(view(service), rules.place(view(service)), _ -> true);
                assertEquals(
                        expected,
                        decision instanceof RouteDecision.Withhold(String reason) ? reason : "announce",
                        key + " on " + node.name());
                table.put(key, decision);
                if (decision instanceof RouteDecision.Announce announce && !isDraining(service, node.name())) {
                    config.peers().forEach(peer -> addRoutes(peer.name(), announce, readyRoutes));
                }
            }
        }
        Map<String, Set<String>> expected = new TreeMap<>();
        expect.path("routes")
                .forEachEntry((peer, routes) -> expected.put(
                        peer,
                        routes.valueStream()
                                .map(route -> readyRoutes.contains(peer + " "
                                                + route.path("prefix").asText())
                                        ? text(route)
                                        : atLowestPreference(route))
                                .collect(Collectors.toSet())));
        Map<String, Set<String>> ours = new TreeMap<>();
        config.peers().forEach(peer -> ours.put(peer.name(), new TreeSet<>()));
        table.takeChanges()
                .forEach((prefix, route) -> route.byPeer()
                        .forEach((peer, path) -> requireNonNull(ours.get(peer))
                                .add(prefix + " " + path.localPref() + " "
                                        + path.communities().stream()
                                                .map(Object::toString)
                                                .sorted()
                                                .toList())));
        assertEquals(expected, ours, node.name());
    }

    private static boolean isDraining(JsonNode service, String node) {
        return service.path("externalTrafficPolicy").asText().equals("Local")
                && service.path("endpoints")
                        .valueStream()
                        .filter(endpoint -> endpoint.path("nodeName").asText().equals(node)
                                && !endpoint.path("noAddress").asBoolean())
                        .noneMatch(endpoint -> endpoint.path("ready").asBoolean(true));
    }

    private static void addRoutes(String peer, RouteDecision.Announce announce, Set<String> routes) {
        announce.advertisements().stream()
                .filter(advertisement -> advertisement.isFor(peer))
                .forEach(advertisement -> announce.ips()
                        .forEach(ip ->
                                routes.add(peer + " " + Cidr.containing(ip, advertisement.prefixLength(ip.family())))));
    }

    private static String atLowestPreference(JsonNode route) {
        Set<String> communities = new TreeSet<>(Set.of("65535:0"));
        route.path("communities").forEach(community -> communities.add(community.asText()));
        return route.path("prefix").asText() + " 0 " + communities;
    }

    private static String text(JsonNode route) {
        long localPref = (route.has("localPrefAnyOf")
                        ? route.path("localPrefAnyOf").valueStream()
                        : Stream.of(route.path("localPref")))
                .mapToLong(one -> one.asLong() == 0 ? PathAttributes.DEFAULT_LOCAL_PREF : one.asLong())
                .max()
                .orElseThrow();
        return route.path("prefix").asText() + " " + localPref + " "
                + route.path("communities").valueStream().map(JsonNode::asText).toList();
    }

    private static ServiceView view(JsonNode service) {
        List<EndpointView> endpoints = service.path("endpoints")
                .valueStream()
                .filter(one -> !one.path("noAddress").asBoolean())
                .map(one -> new EndpointView(
                        Optional.ofNullable(one.path("nodeName").textValue()),
                        condition(one.path("ready")),
                        condition(one.path("serving"))))
                .toList();
        return new ServiceView(
                service.path("namespace").asText(),
                service.path("name").asText(),
                labels(service),
                service.path("externalTrafficPolicy").asText().equals("Local")
                        ? ServiceView.TrafficPolicy.LOCAL
                        : ServiceView.TrafficPolicy.CLUSTER,
                false,
                service.path("ips")
                        .valueStream()
                        .map(ip -> IpAddress.parse(ip.asText()))
                        .toList(),
                Endpoints.of(endpoints));
    }

    private static Condition condition(JsonNode value) {
        return value.isBoolean() ? Condition.valueOf(value.asText().toUpperCase(Locale.ROOT)) : Condition.UNSET;
    }

    private static Map<String, String> labels(JsonNode object) {
        return object.path("labels")
                .propertyStream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().asText()));
    }

    private static <T> List<T> objects(JsonNode one, String member, Class<T> type) {
        return one.path(member)
                .valueStream()
                .map(object -> JSON.convertValue(
                        Map.of(
                                "metadata",
                                Map.of("name", object.path("name").asText(), "labels", labels(object)),
                                "spec",
                                object.path("spec")),
                        type))
                .toList();
    }
}
