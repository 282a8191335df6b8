package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The nodes a, b and c advertise shop/web to the router "tor". */
class BgpCommandsTest {
    private static final String WRONG_ASN = "peerASN is 64512, but the router sent 64513";
    private static final String WHY = "/why?service=shop/web";

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web");

    BgpCommandsTest() {
        cluster.advertisements = List.of();
        cluster.peer("tor", IpFamily.IPV4);
        advertise("all", Set.of());
        session("Established", "", "a", "b", "c");
        web.routedBy("a", "b", "c");
    }

    private void advertise(String name, Set<String> peers) {
        cluster.bgpAdvertisements.add(
                new Advertisement(name, Set.of("home"), List.of(), List.of(), peers, 32, 128, 0, 0, List.of()));
    }

    private void session(String state, String reason, String... nodes) {
        for (String node : nodes) {
            cluster.sessions.put(
                    node,
                    List.of(new BgpState.Session(node, "tor", "198.51.100.1", state, "", 1, cluster.now, reason)));
        }
    }

    @Test
    void bgpAloneIsHealthy() {
        assertEquals(List.of(), cluster.problems());
        cluster.run("/status")
                .assertHas(0, "1 of 1 IP announced\n", "c Announcing 1", "b tor 198.51.100.1 Established - 1 0s");
        cluster.run(WHY)
                .assertHas(
                        0,
                        "shop/web is advertised over BGP from a, b, c.",
                        "BGP to tor: from a, b, c",
                        "BGPAdvertisement \"all\"",
                        "kubectl metallb test shop/web");
        cluster.run("/who?address=198.18.0.1").assertHas(0, "shop/web b tor");
        cluster.run("/services").assertHas(0, "shop web 198.18.0.1 home a,b,c tor Announced");
        cluster.run("/peers").assertHas(0, "tor 198.51.100.1 3/3 -");
        cluster.run("/story?node=a").assertHas(0, "198.51.100.1, Established, 1 route");
        cluster.run("/move?service=shop/web&node=b").assertHas(1, "it uses only BGP");
    }

    @Test
    void aSessionThatIsDownIsAWarningWithItsReason() {
        session("Idle", WRONG_ASN, "b");
        assertEquals(List.of("warning session-down/tor"), cluster.problems());
        cluster.run("/doctor").assertHas(1, "1 of 3 sessions with BGPPeer \"tor\" is down. From b: " + WRONG_ASN);
        cluster.run(WHY).assertHas(0, "from a, c.", "b: No BGP route: the node's sessions are down.", WRONG_ASN);
    }

    @Test
    void sessionsThatAreAllDownExplainAServiceWhoseStatusIsNotWrittenYet() {
        web.routedBy();
        session("Idle", WRONG_ASN, "a", "b");
        cluster.run("/status").assertHas(1, "2 of 3 sessions", "waiting for a speaker's report");
        session("Idle", WRONG_ASN, "c");
        cluster.run("/status").assertHas(1, "1 Service is not announced: 3 of 3 sessions");
        cluster.run(WHY).assertHas(1, WRONG_ASN);
    }

    @Test
    void aLeftoverLayer2StatusDoesNotHideAnOutage() {
        web.on("a");
        session("Idle", WRONG_ASN, "a", "b", "c");
        assertEquals(List.of("error session-down/tor"), cluster.problems());
        cluster.run(WHY).assertHas(1, WRONG_ASN);
    }

    @Test
    void aPeerThatNoAdvertisementUsesIsOnlyAWarning() {
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of()));
        web.on("a").routedBy();
        session("Idle", WRONG_ASN, "a", "b", "c");
        cluster.bgpAdvertisements.clear();
        assertEquals(List.of("warning session-down/tor"), cluster.problems());
        cluster.run("/status").assertHas(0, "delete the BGPPeer");

        advertise("other", Set.of("spine"));
        cluster.run("/status").assertHas(0, "delete the BGPPeer");
        advertise("all", Set.of());
        assertEquals("error session-down/tor", cluster.problems().getFirst());
    }

    @Test
    void aFirstAttemptIsAProblemOnlyIfItLasts() {
        session("Connect", "", "b");
        assertEquals(List.of(), cluster.problems());
        cluster.now = cluster.now.plusSeconds(30);
        cluster.run("/doctor").assertHas(1, "the session stays in state Connect");
    }

    @Test
    void theLastReportOfAStoppedSpeakerDoesNotCount() {
        session("Idle", WRONG_ASN, "a", "b");
        cluster.speakers.remove("c");
        assertEquals(List.of("error session-down/tor"), cluster.problems());
        cluster.run("/status").assertHas(1, "0 of 1 IP announced", "1 Service is not announced: 2 of 2 sessions");
        cluster.run(WHY).assertHas(1, WRONG_ASN);
    }

    @Test
    void anIpCountsOnceWithBothProtocolsAndTwoServices() {
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of()));
        TestService dns = cluster.service("dns").on("a");
        dns.addresses = web.on("a").addresses;
        dns.routedBy("a", "b");
        dns.sharesIp = true;
        web.sharesIp = true;
        cluster.run("/status").assertHas(0, "1 of 1 IP announced\n", "a Announcing 1", "b Announcing 1");
        cluster.run(WHY).assertHas(0, "is announced by a, and advertised over BGP from a, b, c.");
        session("Idle", WRONG_ASN, "a", "b", "c");
        cluster.run(WHY).assertHas(0, "is announced by a.", WRONG_ASN);
    }

    @Test
    void whyExplainsAMissingRoute() {
        web.routedBy();
        web.local();
        cluster.run(WHY).assertHas(1, "no ready endpoints");
        web.local("b");
        cluster.sessions.remove("b");
        cluster.waitForGracePeriod();
        cluster.run(WHY)
                .assertHas(
                        1,
                        "no BGP route from b: the node has no session with a peer",
                        "a: No BGP route: externalTrafficPolicy is Local");
    }

    @Test
    void aFamilyThatNoSessionCarriesAffectsTheServicesOfThePool() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        List.of("a", "b")
                .forEach(node -> cluster.reportProblem(
                        node,
                        false,
                        "AddressFamilyNotCarried",
                        "IPv6 addresses of pool home",
                        "no session carries IPv6"));
        assertEquals(
                List.of("AddressFamilyNotCarried/IPv6 addresses of pool home"),
                cluster.overview("").services().getFirst().problems());
        cluster.run("/status").assertHas(1, "1 of 2 IPs announced, 1 error", "1 Service is not fully announced");
    }

    @Test
    void eachFamilyNeedsAnEstablishedSessionThatCarriesIt() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        cluster.peer("tor6", IpFamily.IPV6);
        web.routes = List.of(new BgpState.Route("a", List.of("tor", "tor6")));
        var down = new BgpState.Session("a", "tor6", "2001:db8:1::1", "Active", "", 0, cluster.now, WRONG_ASN);
        cluster.sessions.merge("a", List.of(down), (up, other) -> List.of(up.getFirst(), other.getFirst()));

        cluster.run("/status")
                .assertHas(1, "1 of 2 IPs announced", "not fully announced: 1 of 1 session with BGPPeer \"tor6\"");
    }

    @Test
    void workingLayer2DoesNotHideBrokenBgp() throws InvalidTextException {
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of()));
        web.on("a").routedBy();
        cluster.sessions.clear();
        cluster.waitForGracePeriod();
        assertEquals(List.of("warning no-route/home/NO_PEER", "warning no-session/tor"), cluster.problems());

        session("Established", "", "a", "b", "c");
        List<LabelSelector> rack = List.of(new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("rack", "9"))));
        cluster.bgpAdvertisements.set(
                0, new Advertisement("all", Set.of("home"), rack, List.of(), Set.of(), 32, 128, 0, 0, List.of()));
        assertEquals(List.of("warning no-node/all"), cluster.problems());
        cluster.run(WHY).assertHas(0, "is announced by a.", "nodeSelectors of BGPAdvertisement \"all\" (rack=9)");
    }

    @Test
    void workingBgpDoesNotHideBrokenLayer2() {
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of()));
        web.home = "b";
        cluster.waitForGracePeriod();

        assertEquals(List.of("warning not-announced/b"), cluster.problems());
    }

    @Test
    void whatIfListsTheRemainingRoutes() {
        cluster.run("/what-if?node=a").assertHas(0, "shop/web 198.18.0.1 b,c b,c");
        web.routedBy("a");
        cluster.run("/what-if?node=a").assertHas(1, "1 would have no other route", "198.18.0.1 a none");
        web.local("a");
        cluster.run("/what-if?node=a").assertHas(1, "198.18.0.1 none none");
    }

    @Test
    void historyHasSessionChanges() {
        cluster.events.add(new EventInfo(
                cluster.now,
                true,
                "BGPPeer",
                "metallb-system/tor",
                "1",
                false,
                "SessionDown",
                WRONG_ASN,
                Optional.empty()));
        cluster.moved("web", "b", "a", "failover", 312);
        cluster.run("/history").assertHas(0, "b a failover", "12:00:00Z tor SessionDown " + WRONG_ASN);
    }

    @Test
    void inconsistentBgpObjectsAreReported() {
        cluster.peer("spare", IpFamily.IPV4);
        advertise("typo", Set.of("tro"));
        cluster.report("b").configError = "no such BFDProfile";
        assertEquals(
                List.of("error speaker-configuration/b", "warning no-peer/typo", "warning no-session/spare"),
                cluster.problems());
    }

    @Test
    void unreadableSessionsAreUnknownAndNotDown() {
        cluster.sessions.clear();
        cluster.gaps.add(new DataGap(DataGap.Topic.BGP, ""));
        cluster.run("/doctor").assertHas(1, "1 of 1 IP announced; 1 check lacks data", "incomplete", "BGP unknown");
        assertEquals(Level.UNKNOWN, cluster.overview("").peers().getFirst().level());
        cluster.waitForGracePeriod();
        assertEquals(List.of("warning status-unknown"), cluster.problems());
    }
}
