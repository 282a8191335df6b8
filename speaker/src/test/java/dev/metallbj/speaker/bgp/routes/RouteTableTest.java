package dev.metallbj.speaker.bgp.routes;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.BgpConfig;
import dev.metallbj.config.bgp.CommunityValue;
import dev.metallbj.config.bgp.Peer;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RouteTableTest {
    private static final Cidr BLOCK = new Cidr(IpAddress.parse("192.0.2.0"), 24);
    private static final Config POOLS = new Config(
            List.of(new Pool("pool", Map.of(), List.of(BLOCK.range()), true, false, Optional.empty())), List.of());
    private static final Peer PEER = new Peer(
            "router",
            1,
            Peer.RemoteAsn.Dynamic.INTERNAL,
            new Peer.Transport(Optional.empty(), "eth0", 179, Optional.empty(), "", ""),
            Peer.Timers.DEFAULT,
            Optional.empty(),
            List.of(),
            Optional.empty(),
            false,
            false,
            false,
            false);

    private final BgpConfig config =
            new BgpConfig(List.of(PEER), List.of(advertisement("high", 200), advertisement("low", 50)));
    private final RouteTable table = new RouteTable();
    private final PlacementCache placements = new PlacementCache();
    private boolean hasPod = true;

    @BeforeEach
    void announceOne() {
        table.configure(config);
        table.put("one", decide(POOLS, "192.0.2.1"));
    }

    @Test
    void anAggregateIsWithdrawnWithItsLastService() {
        table.put("two", decide(POOLS, "192.0.2.2"));
        table.put("one", new RouteDecision.Withhold("serviceDeleted"));
        assertEquals(Set.of("router"), byPeer().keySet());
        table.put("two", new RouteDecision.Withhold("serviceDeleted"));
        assertEquals(Map.of(), byPeer());
    }

    @Test
    void anAggregateHasTheLowestPreferenceOnlyWhileAllOfItsServicesAreDraining() {
        table.put(
                "two",
                new RouteDecision.Announce(
                        "pool",
                        List.of(IpAddress.parse("192.0.2.2")),
                        config.advertisements(),
                        List.of("router"),
                        true));
        assertEquals(200, requireNonNull(byPeer().get("router")).localPref());
        table.put("one", new RouteDecision.Withhold("serviceDeleted"));
        assertEquals(0, requireNonNull(byPeer().get("router")).localPref());
    }

    @Test
    void inAConflictTheHigherPreferenceWinsAndCommunitiesAreMerged() {
        assertEquals(
                Map.of(
                        "router",
                        new PathAttributes(
                                200, 0, List.of(CommunityValue.standard(1, 50), CommunityValue.standard(1, 200)))),
                byPeer());
        assertEquals(Set.of("high", "low"), table.conflicting(table.get("one").orElseThrow()));
        assertEquals(
                Set.of("localPref"), table.conflictingFields(table.get("one").orElseThrow()));
    }

    @Test
    void aRouteOutlivesItsPoolWhileTheServiceKeepsTheAddress() {
        assertEquals(table.get("one").orElseThrow(), decide(Config.EMPTY, "192.0.2.1"));
        hasPod = false;
        assertEquals(new RouteDecision.Withhold("noEndpoints"), decide(Config.EMPTY, "192.0.2.1"));
        hasPod = true;
        assertEquals(table.get("one").orElseThrow(), decide(Config.EMPTY, "192.0.2.1"), "after a Pod restart");
        assertEquals(new RouteDecision.Withhold("ipNotAllowed"), decide(Config.EMPTY, "192.0.2.2"));
    }

    @Test
    void theLocalDelayRestartsIfTheEndpointDisappears() {
        LocalDelay delay = new LocalDelay(Duration.ofNanos(10));
        assertTrue(delay.shouldDelay("one", true, 0));
        assertFalse(delay.shouldDelay("one", false, 5));
        assertTrue(delay.shouldDelay("one", true, 12));
        assertFalse(delay.shouldDelay("one", true, 22));
        assertFalse(new LocalDelay(Duration.ZERO).shouldDelay("one", true, 0));
    }

    private Map<String, PathAttributes> byPeer() {
        return requireNonNull(table.takeChanges().get(BLOCK)).byPeer();
    }

    private RouteDecision decide(Config pools, String ip) {
        ServiceView service = new ServiceView(
                "default",
                "one",
                Map.of(),
                ServiceView.TrafficPolicy.CLUSTER,
                false,
                List.of(IpAddress.parse(ip)),
                new Endpoints(hasPod, Set.of()));
        RouteRules rules = new RouteRules(pools, config, new NodeView("node", Map.of(), false, false), false);
        return rules.decide(service, placements.update("one", service, rules), _ -> true);
    }

    private static Advertisement advertisement(String name, int localPref) {
        return new Advertisement(
                name,
                Set.of("pool"),
                List.of(),
                List.of(),
                Set.of(),
                24,
                128,
                localPref,
                0,
                List.of(CommunityValue.standard(1, localPref)));
    }
}
