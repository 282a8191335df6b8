package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.speaker.netlink.ReversePathFilter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the announcer never claims a gateway's address (behaviour 7.4). */
class GatewayTest {
    private static final String IP = "198.51.100.1";
    private static final String IPV6 = "2001:db8::1";
    private static final MacAddress ROUTER = MacAddress.parse("02:00:5e:99:99:99");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    GatewayTest() {
        bench.links = new Links(List.of(AnnouncerFixture.dualStack(2, "eth0", "02:00:5e:10:00:02")), Map.of());
    }

    @Test
    void aDefaultGatewayIsRefusedWithoutGossipUntilTheRouteIsGone() {
        routeVia(IP);
        bench.cluster.service("web", IP, IPV6);
        bench.advance(Duration.ofSeconds(10));
        assertFalse(bench.announces(IP));
        assertTrue(bench.announces(IPV6));
        assertEquals(List.of(), bench.sent);
        assertEquals(
                1,
                bench.events.stream()
                        .filter(event -> event.contains(IP + " is the address of a gateway"))
                        .count());
        assertEquals(List.of("GatewayAddress " + IP), problems());
        assertTrue(bench.scrape().contains("address_conflict{ip=\"" + IP + "\"} 1"));

        bench.gateways = Gateways.NONE;
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(IP));
        assertEquals(List.of(), problems());
        assertFalse(bench.scrape().contains("address_conflict{"));
    }

    @Test
    void aGatewayStaysRefusedAndGossipedWhileAServiceOutlivesItsPool() {
        join();
        routeVia(IP);
        bench.cluster.service("web", IP);
        bench.advance(Duration.ofSeconds(3));
        bench.cluster.config = FakeCluster.config(List.of(), "198.51.100.200", "198.51.100.220");
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(3));
        assertFalse(bench.announces(IP));
        assertEquals(Set.of(NetworkDigest.of(IpAddress.parse(IP)).digest()), gossiped());

        bench.cluster.service("web", "198.51.100.200");
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(3));
        assertTrue(bench.announces("198.51.100.200"));
        assertEquals(Set.of(), gossiped());
        assertEquals(List.of(), problems());
        assertFalse(bench.scrape().contains("address_conflict{"));
    }

    @Test
    void anotherNodesDefaultGatewayIsWithheldOnlyWhileItsSpeakerLives() {
        join();
        bench.cluster.service("web", IP);
        bench.advance(Duration.ofSeconds(3));
        assertTrue(bench.announces(IP));

        gossipRoute(Status.ALIVE, true);
        assertFalse(bench.announces(IP));
        assertEvent("node \"node-2\" has a route through it)");

        gossipRoute(Status.LEFT, true);
        bench.advance(Duration.ofSeconds(2));
        assertTrue(bench.announces(IP));
    }

    @Test
    void aRouterKeepsItsAddressWhileTheOnlySpeakerThatKnowsItRestarts() {
        join();
        gossipRoute(Status.ALIVE, true);
        createService();
        for (Status status : List.of(Status.ALIVE, Status.LEFT, Status.ALIVE, Status.LEFT)) {
            gossipRoute(status, true);
            assertWithheldWhileTheRouterReplies();
        }
    }

    @Test
    void aStaticRouteThroughAServiceIpChangesNothing() {
        join();
        createService();
        bench.advance(Duration.ofSeconds(3));
        bench.gateways = route(IP, false);
        gossipRoute(Status.ALIVE, false);
        assertTrue(bench.announces(IP));
        bench.advance(Duration.ofSeconds(70));
        assertTrue(bench.announces(IP));
        assertEquals(List.of(), problems());
        assertEquals(
                Set.of(NetworkDigest.of(IpAddress.parse(IP)).digest()), gossiped(), "the first set has every next hop");
    }

    @Test
    void withoutProbesAStaticRouteDoesNotCount() {
        bench.gateways = route(IP, false);
        createService();
        assertTrue(bench.announces(IP));
    }

    @Test
    void theNextHopOfAStaticRouteIsWithheldUntilItStopsReplying() {
        join();
        gossipRoute(Status.ALIVE, false);
        createService();
        assertWithheldWhileTheRouterReplies();
        assertEvent("node \"node-2\" has a route through it, and another host replies");

        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(IP));
        assertEquals(List.of(), problems());
    }

    @Test
    void deletingAStaticRouteEndsTheRefusal() {
        join();
        bench.gateways = route(IP, false);
        createService();
        assertWithheldWhileTheRouterReplies();

        bench.gateways = Gateways.NONE;
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(IP));
        assertEquals(List.of(), problems());
    }

    @Test
    void aNodeThatIsANextHopIsNoGateway() {
        bench.cluster.nodes.put("node-2", new NodeView("node-2", Map.of(), false, false, List.of(IpAddress.parse(IP))));
        routeVia(IP);
        bench.advance(Duration.ofSeconds(3));
        assertEquals(List.of(), problems());
    }

    @Test
    void behindALinkLocalNextHopARouterKeepsItsAddressUntilItStopsReplying() {
        probeNewIpv6Address();
        for (int i = 0; i < 30; i++) {
            reply(true);
            bench.advance(Duration.ofMillis(700));
            assertFalse(bench.announces(IPV6));
        }
        assertEquals(List.of("GatewayAddress " + IPV6), problems());

        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(IPV6));
        assertEquals(List.of(), problems());
    }

    @Test
    void aProxyOrAnOrdinaryHostDoesNotStopTheAnnouncement() {
        probeNewIpv6Address();
        reply(false);
        bench.advance(Duration.ofMillis(200));
        assertTrue(bench.announces(IPV6));
        assertEquals(List.of("AddressConflict " + IPV6), problems());
    }

    @Test
    void withoutALinkLocalNextHopTheFlagsOfAReplyDoNotStopTheAnnouncement() {
        routeVia("2001:db8:ffff::1");
        join();
        bench.cluster.service("web", IPV6);
        bench.serviceChanged("web");
        for (int i = 0; i < 30; i++) {
            bench.advance(Duration.ofMillis(700));
            reply(true);
        }
        assertTrue(bench.announces(IPV6));
        assertEquals(List.of("AddressConflict " + IPV6), problems());
    }

    private void probeNewIpv6Address() {
        routeVia("fe80::1");
        join();
        bench.advance(Duration.ofSeconds(1));
        bench.cluster.service("web", IPV6);
        bench.serviceChanged("web");
        bench.advance(Duration.ofMillis(20));
        assertFalse(bench.announces(IPV6));
    }

    private void reply(boolean isFromRouter) {
        assertTrue(bench.inbox.offer(new Claim(
                IpAddress.parse(IPV6), ROUTER, ROUTER, Claim.Form.UNSOLICITED_ADVERTISEMENT, "eth0", isFromRouter)));
    }

    private void join() {
        var _ = new ReportingPeer(bench, 2);
    }

    private void routeVia(String ip) {
        bench.gateways = route(ip, true);
    }

    private static Gateways route(String nextHop, boolean isDefault) {
        Set<IpAddress> ips = Set.of(IpAddress.parse(nextHop));
        return new Gateways(Map.of(), ips, isDefault ? ips : Set.of(), ReversePathFilter.OFF);
    }

    private void gossipRoute(Status status, boolean isDefault) {
        AnnouncerFixture other = new AnnouncerFixture();
        other.gateways = route(IP, isDefault);
        var _ = new ReportingPeer(other, 3);
        other.advance(Duration.ofSeconds(1));
        bench.gossip.peer("node-2", new Peer(status, other.gossip.metadata, bench.now, bench.now));
        bench.iterate();
    }

    private void createService() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.iterate();
    }

    private void assertWithheldWhileTheRouterReplies() {
        for (int i = 0; i < 400; i++) {
            assertFalse(bench.announces(IP));
            assertTrue(bench.inbox.offer(new Claim(IpAddress.parse(IP), ROUTER, Claim.Form.REPLY, "eth0")));
            bench.advance(Duration.ofMillis(50));
        }
    }

    private void assertEvent(String part) {
        assertTrue(bench.events.stream().anyMatch(event -> event.contains(part)), bench.events::toString);
    }

    private Set<Integer> gossiped() {
        return bench.gossip.metadata.orElseThrow().gateways().nextHops();
    }

    private List<String> problems() {
        return bench.problems.stream()
                .map(one -> one.kind() + " " + one.subject())
                .toList();
    }
}
