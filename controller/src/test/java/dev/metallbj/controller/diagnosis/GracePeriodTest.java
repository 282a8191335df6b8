package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.row.Summary.CheckRow;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A check is unknown while a possible fault is in its grace period. That alone changes no exit code. */
class GracePeriodTest {
    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web").on("a");

    private void assertGreen() {
        assertEquals(Level.OK, cluster.overview("").health().level());
    }

    private void assertOnlyUnknown(String... checks) {
        Overview page = cluster.overview("");
        assertEquals(Level.UNKNOWN, page.health().level());
        assertEquals(
                List.of(checks),
                page.checks().stream()
                        .filter(check -> check.level() != Level.OK)
                        .map(CheckRow::name)
                        .toList());
        assertEquals(List.of(), cluster.problems());
        cluster.run("/status").assertHas(0, "no result yet\n");
        cluster.run("/doctor").assertHas(0, "No problems found so far.", checks[0] + " unknown");
        cluster.run("/why?service=shop/web").assertHas(0);
    }

    private void assertAfter(Duration time, String problem) {
        cluster.now = cluster.now.plus(time);
        assertEquals(List.of(problem), cluster.problems());
    }

    private List<Level> serviceLevels() {
        return cluster.overview("").services().stream().map(row -> row.level()).toList();
    }

    private void session(String state) {
        cluster.sessions.put(
                "a", List.of(new BgpState.Session("a", "tor", "198.51.100.1", state, "", 1, cluster.now, "")));
    }

    @Test
    void healthyClusterIsGreenAtOnce() {
        assertGreen();
        assertEquals(List.of(Level.OK), serviceLevels());
    }

    @Test
    void missingPortIsUnknownOnlyForItsService() {
        cluster.service("zoo").on("b");
        web.endpointPorts = Set.of();

        assertOnlyUnknown("Announcements");
        assertEquals(List.of(Level.UNKNOWN, Level.OK), serviceLevels());
        assertEquals(List.of(), cluster.overview("").services().getFirst().problems());
        assertAfter(Duration.ofSeconds(8), "warning missing-port");
    }

    @Test
    void conditionThatEndsIsGreenAtOnce() {
        web.endpointPorts = Set.of();
        assertOnlyUnknown("Announcements");

        web.endpointPorts = Set.of("");
        assertGreen();
    }

    @Test
    void familyWithoutEndpoints() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        web.endpointFamilies = Map.of(IpFamily.IPV4, true, IpFamily.IPV6, false);

        assertOnlyUnknown("Announcements");
        assertAfter(Duration.ofSeconds(8), "error no-family-endpoints/IPv6");
    }

    @Test
    void endpointsThatAreStillLoading() {
        cluster.gaps.add(DataGap.LOADING_ENDPOINTS);
        assertOnlyUnknown("Announcements");
    }

    @Test
    void interfaceThatIsDownOnAnotherNode() {
        cluster.reports.forEach((node, report) -> {
            report.otherLinks.put("eth1", !node.equals("b"));
            report.subnets.put("eth1", Set.of(Cidr.containing(IpAddress.parse("198.18.0.0"), 16)));
        });
        web.announcements = List.of(new OnDemandState.Announcement("a", List.of(), TestCluster.START));

        assertOnlyUnknown("Node networking");
        assertAfter(Duration.ofSeconds(8), "warning interface-down/eth1");
    }

    @Test
    void missingSpeakerPod() {
        cluster.speakers.remove("c");
        OnDemandState.Polled none = OnDemandState.Polled.NOTHING;
        cluster.polled = new OnDemandState.Polled(
                Optional.of(new OnDemandState.DaemonSetInfo("speaker", 3, 2)),
                Map.of(),
                Optional.empty(),
                none.migration(),
                List.of());

        assertOnlyUnknown("Nodes and speakers");
        assertAfter(Duration.ofSeconds(8), "error speaker-missing/speaker");
    }

    @Test
    void speakerThatIsNotReadyYet() {
        cluster.speaker("c", false, cluster.now, "ContainerCreating");

        assertOnlyUnknown("Nodes and speakers");
        assertAfter(Duration.ofMinutes(2), "error speaker-not-ready/c");
    }

    @Test
    void speakerThatHasNotReportedYet() {
        cluster.speaker("c", true, cluster.now, "");
        assertGreen();
        cluster.reports.remove("c");

        assertOnlyUnknown("Nodes and speakers");
        assertAfter(Duration.ofMinutes(1), "warning no-report/c");
    }

    @Test
    void unfinishedRollout() {
        cluster.speaker("c", true, cluster.now, "");
        cluster.report("b").version = "0.9.0";

        assertOnlyUnknown("Installation");
        assertAfter(Duration.ofMinutes(10), "warning versions");
    }

    @Test
    void sessionThatIsConnecting() {
        cluster.peer("tor", IpFamily.IPV4);
        session("Connect");

        assertOnlyUnknown("BGP");
        assertAfter(Duration.ofSeconds(30), "warning session-down/tor");
    }

    @Test
    void newPeerWithoutSessions() {
        cluster.peers.put("tor", new BgpState.PeerInfo(cluster.now, Set.of(IpFamily.IPV4)));

        assertOnlyUnknown("BGP");
        assertAfter(Duration.ofSeconds(30), "warning no-session/tor");
    }

    @Test
    void missingRouteOfAServiceThatLayer2Announces() {
        cluster.peer("tor", IpFamily.IPV4);
        session("Established");
        cluster.bgpAdvertisements.add(
                new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));

        assertOnlyUnknown("Announcements", "BGP");
        assertEquals(List.of(Level.UNKNOWN), serviceLevels());
        assertAfter(Duration.ofSeconds(8), "warning no-route/home/NOT_REPORTED");
    }

    @Test
    void aProblemOutranksAnUnknownCheck() {
        cluster.speaker("c", false, cluster.now, "ContainerCreating");
        cluster.poolError = "the pools overlap";

        assertEquals(Level.ERROR, cluster.overview("").health().level());
        cluster.run("/status").assertHas(1);
    }
}
