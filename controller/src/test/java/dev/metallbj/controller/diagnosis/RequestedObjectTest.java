package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.TestCluster.Output;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PeerRow;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests;
import dev.metallbj.controller.diagnosis.snapshot.UnmanagedService;
import dev.metallbj.election.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a view describes the Service, IP, node or peer that the user asked for, and not a related one. */
class RequestedObjectTest {
    private static final String IPV4 = "198.18.0.1";
    private static final String IPV6 = "2001:db8::1";

    private final TestCluster cluster = new TestCluster();

    private static void assertLacks(Output output, String part) {
        assertFalse(output.text().contains(part), () -> part + "\nis in:\n" + output.text());
    }

    @ParameterizedTest
    @CsvSource({
        "why, shop/web is announced by a",
        "story, shop/web is announced by a",
        "who, 198.18.0.1 is announced by a",
        "test, service shop/web"
    })
    void aSharedIpIsDescribedByTheServiceThatIsAnnounced(String command, String expected) {
        TestService idle = cluster.service("idle");
        TestService web = cluster.service("web").on("a");
        web.addresses = idle.addresses;
        web.sharesIp = true;
        idle.sharesIp = true;
        idle.endpoints = Set.of();
        idle.hasPods = false;

        cluster.run("/" + command + "?address=" + IPV4).assertHas(0, expected);
    }

    @ParameterizedTest
    @CsvSource({
        "AddressInUse, 198.18.0.7 is in use by shop/web, 198.18.0.8 is in use by shop/mail",
        "NotAllowed, 192.0.2.101 is in no pool, 192.0.2.102 is in no pool"
    })
    void aPendingServiceShowsItsOwnCause(String reason, String first, String second) {
        cluster.pending("c1", reason, first);
        cluster.pending("c2", reason, second);
        cluster.run("/doctor").assertHas(1, "2 Services are pending. For example: " + first);

        for (String format : List.of("", "&format=json")) {
            Output why = cluster.run("/why?service=shop/c2" + format);
            why.assertHas(1, "shop/c2 is pending: " + second);
            assertLacks(why, first);
        }
        assertLacks(cluster.run("/why?service=shop/c1"), "For example");
    }

    @Test
    void aCauseThatServicesHaveInCommonKeepsTheirNumber() {
        cluster.service("mail").endpoints = Set.of();
        cluster.service("web").endpoints = Set.of();

        cluster.run("/why?service=shop/web").assertHas(1, "2 Services are not announced: no ready endpoints");

        List.of("c1", "c2").forEach(name -> cluster.pending(name, "UnknownPool", "unknown pool"));
        cluster.run("/why?service=shop/c2").assertHas(1, "2 Services are pending: unknown pool");
    }

    @Test
    void aNoteNamesTheNodeOfTheService() {
        cluster.service("mail").on("a").local("a");
        cluster.service("web").on("b").local("b");

        Output why = cluster.run("/why?service=shop/web");
        why.assertHas(0, "Only node b can announce the IP");
        assertLacks(why, "Only node a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"why?service=shop/web", "who?address=198.18.0.2", "story?node=b"})
    void anIpConflictNamesTheIpOfTheObject(String command) {
        cluster.service("mail").on("a");
        cluster.service("web").on("b");
        cluster.reportProblem("a", true, "AddressConflict", IPV4, "");
        cluster.reportProblem("b", true, "AddressConflict", "198.18.0.2", "");

        Output output = cluster.run("/" + command);
        output.assertHas(1, "IP conflict: 198.18.0.2 (shop/web)");
        assertLacks(output, IPV4);
    }

    @Test
    void eachNodeOfAGroupedProblemShowsItsOwnCauseAndFix() {
        cluster.service("mail").local("a");
        cluster.service("web").local("b");
        List.of("a", "b").forEach(node -> cluster.node(node, true, false, Map.of(NodeView.EXCLUDE_LABEL, "")));
        cluster.waitForGracePeriod();

        assertEquals(
                List.of(Level.ERROR, Level.ERROR, Level.OK),
                cluster.overview("").nodes().stream().map(NodeRow::level).toList());
        for (String command : List.of("/story?node=b", "/why?service=shop/web")) {
            Output output = cluster.run(command);
            output.assertHas(1, "the only node with a ready Pod is b", "kubectl label node b");
            assertLacks(output, "kubectl label node a");
        }
    }

    @ParameterizedTest
    @CsvSource({IPV4 + "," + IPV6, IPV6 + "," + IPV4})
    void aConflictOfOneIpDoesNotAffectTheOther(String conflicting, String other) {
        cluster.service("web").on("a").addresses = List.of(IPV4, IPV6);
        cluster.reportProblem("a", true, "AddressConflict", conflicting, "");

        cluster.run("/who?address=" + conflicting).assertHas(1, "IP conflict: " + conflicting);
        Output who = cluster.run("/who?address=" + other);
        who.assertHas(0, other + " is announced by a");
        assertLacks(who, "conflict");
        cluster.run("/test?service=shop/web").assertHas(0, other + " 80/TCP a 02:00:00:00:00:0a passed");
    }

    @Test
    void eachNodeWithoutIpv6ShowsThatItCannotAnnounceIt() {
        cluster.service("mail").on("a").addresses = List.of(IPV4, IPV6);
        cluster.service("web").on("b").addresses = List.of("198.18.0.2", "2001:db8::2");
        List.of("a", "b").forEach(node -> cluster.report(node).families = Set.of(IpFamily.IPV4));
        cluster.waitForGracePeriod();

        Output node = cluster.run("/story?node=b");
        node.assertHas(1, "node b has no interface that can announce IPv6 addresses");
        assertLacks(node, "node a has");
        cluster.run("/story?node=c").assertHas(0);
    }

    @Test
    void noProblemClaimsThatANodeWithoutIpv6AnnouncesAnIpv6Address() {
        cluster.service("web").on("a").addresses = List.of(IPV4, IPV6);
        cluster.reportProblem("a", false, "AnnouncedOutsideSubnet", "shop/web", "node \"a\" announces " + IPV6);
        assertEquals(List.of("warning AnnouncedOutsideSubnet/shop/web/a"), cluster.problems());

        cluster.report("a").families = Set.of(IpFamily.IPV4);
        cluster.waitForGracePeriod();
        assertEquals(List.of("error no-ip-family/IPv6"), cluster.problems());
    }

    @Test
    void eachIpThatIsNotAnnouncedShowsItsOwnCause() {
        cluster.service("web").addresses = List.of(IPV4, IPV6);
        List.of(IPV4, IPV6).forEach(ip -> cluster.reportProblem("a", false, "GatewayAddress", ip, "a gateway"));

        Output who = cluster.run("/who?address=" + IPV6);
        who.assertHas(1, IPV6 + " is the gateway of a");
        assertLacks(who, IPV4);
    }

    @Test
    void anIpThatAServiceOfAnotherClassHasIsNotCalledFree() {
        UnmanagedService old = new UnmanagedService(new ServiceKey("shop", "old"), "LoadBalancer", "other");
        cluster.unmanaged.put(old.key(), old);
        var entry = new IgnoredRequests.UnmanagedIp(old, IpAddress.parse(IPV4), "home");
        cluster.ignored = new IgnoredRequests(List.of(), List.of(), List.of(entry));

        for (String command : List.of("why", "story", "who", "test")) {
            Output output = cluster.run("/" + command + "?address=" + IPV4);
            assertLacks(output, "free");
            output.assertHas(1, "shop/old", IPV4, "not managed by this installation");
        }
        cluster.run("/who?address=198.18.0.2").assertHas(1, "it is free in pool");

        cluster.service("web").on("a");
        cluster.run("/why?address=" + IPV4).assertHas(0, "shop/web is announced by a");
        cluster.run("/who?address=" + IPV4).assertHas(0, "is announced by a", "is also in the status of shop/old");
    }

    @Test
    void aCordonIsShownInEveryStateOfANode() {
        cluster.service("web").on("a").local("a");
        cluster.node("a", true, true, Map.of());
        cluster.node("b", false, true, Map.of());
        cluster.node("c", true, true, Map.of());

        cluster.run("/nodes")
                .assertHas(
                        0,
                        "a Announcing 1 eth0 1.0.0 It is cordoned.\n",
                        "The node is NotReady. It is cordoned.\n",
                        "c Cordoned 0 eth0 1.0.0 It announces only the IPs that no other node can.");
        cluster.reportProblem("a", false, "ReversePathFilter", "eth0", "rp_filter is 1");
        cluster.run("/nodes").assertHas(0, "It is cordoned. 1 problem\n");
        cluster.run("/story?node=a").assertHas(0, "a is cordoned and announces 1 IP.");
    }

    @Test
    void aPeerCountsTheSessionOfANodeThatIsDown() {
        addPeerOfAllNodes();
        List.of("a", "b").forEach(node -> cluster.report(node).deadPeers.put("c", cluster.now));

        cluster.run("/peers").assertHas(0, "tor 198.51.100.1 2/3 No live speaker on c");
        PeerRow peer = cluster.overview("").peers().getFirst();
        assertEquals(Level.WARNING, peer.level());
        assertEquals(List.of("node-down/c"), peer.problems());
    }

    @Test
    void aPeerHasNoWarningWhileASpeakerRestartsOrAfterItsNodeIsRemoved() {
        addPeerOfAllNodes();
        cluster.speaker("c", false, cluster.now, "");
        cluster.run("/peers").assertHas(0, "2/3");
        assertEquals(Level.UNKNOWN, cluster.overview("").peers().getFirst().level());

        cluster.speakers.remove("c");
        cluster.run("/peers").assertHas(0, "2/2 -");
        cluster.nodes.remove("c");
        cluster.run("/peers").assertHas(0, "2/2 -");
        assertEquals(Level.OK, cluster.overview("").peers().getFirst().level());
    }

    private void addPeerOfAllNodes() {
        cluster.advertisements = List.of();
        cluster.peer("tor", IpFamily.IPV4);
        cluster.bgpAdvertisements.add(
                new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));
        for (String node : cluster.nodes.keySet()) {
            var session = new BgpState.Session(node, "tor", "198.51.100.1", "Established", "", 1, cluster.now, "");
            cluster.sessions.put(node, List.of(session));
        }
    }
}
