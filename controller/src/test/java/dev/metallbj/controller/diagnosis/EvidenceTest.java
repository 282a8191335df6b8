package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PoolRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A view is green only while a running speaker reports each IP, and a note is never a problem. */
class EvidenceTest {
    private static final String WHY = "/why?service=shop/web";

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web").on("a");

    private void assertNoViewIsGreen(Level level, String headline) {
        assertEquals(level, cluster.overview("").health().level());
        cluster.run("/status").assertHas(1, headline);
        cluster.run("/doctor").assertHas(1, headline);
        assertFalse(cluster.run("/doctor").text().contains("No problems found"));
        cluster.run(WHY).assertHas(1);
    }

    private void assertOnlyNote(String id, Level health, String text) {
        assertEquals(List.of(id), cluster.notes());
        assertEquals(health, cluster.overview("").health().level());
        assertEquals(List.of(id), cluster.overview("").services().getFirst().notes());
        cluster.run("/doctor").assertHas(0, "No problems found.\nNOTE", text);
        cluster.run("/doctor?format=json").assertHas(0, "[]");
        cluster.run("/status?format=json").assertHas(0, "\"problems\":[],\"findings\":[]");
    }

    private void putNodesInSubnet(String address, int prefixLength) {
        List<NetworkDigest> subnet = List.of(NetworkDigest.containing(IpAddress.parse(address), prefixLength));
        cluster.reports.values().forEach(report -> report.networks = subnet);
    }

    @Test
    void crashedSpeakersAreAnErrorAtOnce() {
        List.of("a", "b", "c").forEach(node -> cluster.crash(node, "OOMKilled"));

        assertNoViewIsGreen(Level.ERROR, "0 of 1 IP announced, 1 error");
        cluster.run(WHY).assertHas(1, "1 Service is not announced: The speaker Pods on nodes a, b and c");
        cluster.run("/doctor").assertHas(1, ": OOMKilled.", "logs speaker-a --previous", "Announcements failed");
    }

    @Test
    void theStatusOfACrashedSpeakerCountsOnlyWhileAStandInIsReported() {
        web.local("a");
        cluster.crash("a", "Error");
        cluster.run(WHY).assertHas(1, "has an unknown state");
        cluster.now = cluster.now.plusSeconds(10);
        cluster.run(WHY).assertHas(1, "1 Service is not announced: Speaker Pod speaker-a on node a");

        cluster.report("b").standInFor = Set.of("a");
        cluster.run("/status").assertHas(1, "1 of 1 IP announced, 1 error");
    }

    @Test
    void theStatusOfASpeakerThatNeverBecomesReadyDoesNotCount() {
        cluster.speaker("a", false, cluster.now, "");
        assertNoViewIsGreen(Level.UNKNOWN, "0 of 1 IP announced");

        cluster.now = cluster.now.plusSeconds(120);
        assertEquals(List.of("error speaker-not-ready/a"), cluster.problems());
    }

    @Test
    void aControllerWithoutTheApiServerKnowsNothing() {
        cluster.pending("new", "NoPools", "no pools");
        cluster.apiUnreachableSince = Optional.of(TestCluster.START);
        assertEquals(List.of("error api-unreachable"), cluster.problems());
        assertNoViewIsGreen(Level.ERROR, "1 IP assigned, announcements unknown, 1 error");
        cluster.run(WHY).assertHas(1, "unknown state", "has not reached the API server since 2026-01-01T10:00:00Z");
        Overview page = cluster.overview("");
        assertEquals(
                Set.of(Level.UNKNOWN),
                Stream.of(
                                page.services().stream().map(ServiceRow::level),
                                page.nodes().stream().map(NodeRow::level),
                                page.pools().stream().map(PoolRow::level))
                        .flatMap(levels -> levels)
                        .collect(Collectors.toSet()));
        assertFalse(cluster.run("/doctor").text().contains("passed"));
    }

    @Test
    void eachFamilyNeedsAnEndpoint() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        web.endpointFamilies = Map.of(IpFamily.IPV4, true, IpFamily.IPV6, false);
        assertEquals(List.of(), cluster.problems(), "the slices are updated one after the other");

        cluster.waitForGracePeriod();
        assertNoViewIsGreen(Level.ERROR, "shop/web has no ready IPv6 endpoint");
        cluster.run("/who?address=2001:db8::1").assertHas(1, "no ready IPv6 endpoint");
        cluster.run("/who?address=198.18.0.1").assertHas(0);
    }

    @Test
    void aReportedStandInCountsForANodeThatGetsNoNewSpeakerPod() {
        cluster.speakers.remove("a");
        cluster.report("b").standInFor = Set.of("a");
        cluster.waitForGracePeriod();
        cluster.run(WHY).assertHas(0, "is announced by");

        cluster.report("b").standInFor = Set.of();
        cluster.waitForGracePeriod();
        assertNoViewIsGreen(Level.ERROR, "0 of 1 IP announced");
    }

    @Test
    void theStatusOfACrashedSpeakerDoesNotOutliveItsAdvertisement() {
        cluster.crash("a", "Error");
        cluster.report("b").standInFor = Set.of("a");
        cluster.advertisements = List.of();
        assertNoViewIsGreen(Level.ERROR, "0 of 1 IP announced");

        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("ens192")));
        assertNoViewIsGreen(Level.ERROR, "0 of 1 IP announced");
    }

    @Test
    void aStandInThatRejectsTheConfigurationKeepsItsEarlierAdvertisement() {
        cluster.crash("a", "Error");
        cluster.report("b").standInFor = Set.of("a");
        cluster.advertisements = List.of();
        cluster.report("b").configError = "the pools overlap";
        cluster.run("/status").assertHas(1, "1 of 1 IP announced");
    }

    @Test
    void aRestartWithoutAStandInIsUnknown() {
        List.of("a", "b", "c").forEach(node -> cluster.speaker(node, false, cluster.now, "ContainerCreating"));

        assertNoViewIsGreen(Level.UNKNOWN, "0 of 1 IP announced; 1 Service is waiting for a speaker's report");
    }

    @Test
    void aMissingStatusIsUnknownWhileTheEndpointsAreLoading() {
        cluster.services.values().forEach(service -> service.announcements = List.of());
        cluster.gaps.add(DataGap.LOADING_ENDPOINTS);
        cluster.waitForGracePeriod();

        assertNoViewIsGreen(Level.UNKNOWN, "0 of 1 IP announced");
    }

    @Test
    void theStatusesOfDeletedSpeakersDoNotCount() {
        cluster.speakers.clear();
        assertNoViewIsGreen(Level.UNKNOWN, "0 of 1 IP announced");

        cluster.waitForGracePeriod();
        assertEquals(List.of("error no-speakers"), cluster.problems());
    }

    @Test
    void aWorkingFamilyDoesNotHideTheOther() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        cluster.run("/status").assertHas(0, "2 of 2 IPs announced");

        cluster.reports.values().forEach(report -> report.families = Set.of(IpFamily.IPV4));
        assertNoViewIsGreen(Level.UNKNOWN, "1 of 2 IPs announced");

        cluster.waitForGracePeriod();
        assertNoViewIsGreen(Level.ERROR, "1 of 2 IPs announced, 1 error");
        cluster.run(WHY).assertHas(1, "announced on 198.18.0.1, but not on 2001:db8::1.", "can announce IPv6");
        cluster.run("/who?address=2001:db8::1").assertHas(1, "2001:db8::1 is not announced.");
        cluster.run("/who?address=198.18.0.1").assertHas(0, "198.18.0.1 is announced by a.");
        cluster.run("/services").assertHas(0, "PartlyAnnounced");
    }

    @Test
    void aLocalPodOnATaintedNodeNamesTheTaint() {
        cluster.node("d", true, false, Map.of());
        cluster.taint("d", "gpu=true:NoSchedule");
        web.announcements = List.of();
        web.local("d");
        cluster.waitForGracePeriod();

        assertNoViewIsGreen(Level.ERROR, "d, which has no speaker Pod and has the taint gpu=true:NoSchedule");
        cluster.run("/doctor").assertHas(1, "speaker.tolerations");
    }

    @Test
    void noPodsIsANoteAndUnreadyPodsAreAProblem() {
        web.announcements = List.of();
        web.endpoints = Set.of();
        assertEquals(List.of("warning no-endpoints"), cluster.problems());

        web.hasPods = false;
        assertOnlyNote("scaled-to-zero", Level.NOTE, "0 of 1 IP announced; 1 Service has no Pods\n");
        cluster.run(WHY).assertHas(1, "shop/web is not announced.", "no running Pod matches the selector");
    }

    @Test
    void oneEligibleNodeIsANoteUnlessTheClusterHasNoOther() {
        web.local("a");
        assertOnlyNote("single-node/local", Level.OK, "Only node a can announce the IP");
        cluster.run(WHY).assertHas(0, "NOTE Only node a");

        cluster.nodes.keySet().retainAll(Set.of("a"));
        assertEquals(List.of(), cluster.notes());
    }

    @Test
    void anIpOutsideEverySubnetIsANote() {
        putNodesInSubnet("198.18.0.9", 24);
        assertEquals(List.of(), cluster.notes());

        putNodesInSubnet("192.0.2.1", 24);
        assertOnlyNote("not-on-link/home", Level.OK, "IPs of pool \"home\" are in no node's subnet");
        cluster.run("/doctor").assertHas(0, "static route through one node bypasses failover", "Local");
    }

    @Test
    void theBroadcastAddressIsAWarning() {
        web.addresses = List.of("198.18.0.255");
        putNodesInSubnet("198.18.0.9", 23);
        assertEquals(List.of(), cluster.problems());

        putNodesInSubnet("198.18.0.9", 24);
        cluster.run("/doctor")
                .assertHas(
                        1,
                        "broadcast address of the nodes' subnet 198.18.0.0/24",
                        "limit spec.addresses of pool \"home\"");

        web.addresses = List.of("198.18.0.127");
        putNodesInSubnet("198.18.0.9", 25);
        cluster.run("/doctor").assertHas(1, "broadcast address of the nodes' subnet 198.18.0.0/25");
    }

    @Test
    void theNetworkAddressIsAWarning() {
        web.addresses = List.of("198.18.1.0");
        putNodesInSubnet("198.18.0.9", 23);
        assertEquals(List.of(), cluster.problems());

        putNodesInSubnet("198.18.1.9", 24);
        cluster.run("/doctor")
                .assertHas(
                        1,
                        "network address of the nodes' subnet 198.18.1.0/24",
                        "without this address and the router's");
        assertFalse(cluster.run("/doctor").text().contains("avoidBuggyIPs"));
    }

    @Test
    void readyEndpointsWithoutThePortAreAWarning() {
        web.endpointPorts = Set.of();
        cluster.waitForGracePeriod();

        assertEquals(List.of("warning missing-port"), cluster.problems());
        cluster.run(WHY).assertHas(0, "serve 0 of its 1 port", "targetPort");
    }
}
