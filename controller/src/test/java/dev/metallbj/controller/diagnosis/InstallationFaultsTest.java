package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PoolRow;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.election.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The checks that do not depend on Services. */
class InstallationFaultsTest {
    private final TestCluster cluster = new TestCluster();

    private void daemonSet(int desired, int current) {
        cluster.polled = new OnDemandState.Polled(
                Optional.of(new OnDemandState.DaemonSetInfo("metallb-speaker", desired, current)),
                Map.of(),
                Optional.empty(),
                MigrationState.COMPLETE,
                List.of());
    }

    @Test
    void aHealthyClusterPassesEveryCheck() {
        daemonSet(3, 3);
        assertEquals(new TestCluster.Output(0, """
                No IPs assigned
                No problems found.

                CHECK                RESULT
                Installation         passed
                Nodes and speakers   passed
                Configuration        passed
                IP allocation        passed
                Announcements        passed
                Gossip               passed
                Node networking      passed
                BGP                  passed
                """), cluster.run("/doctor"));
    }

    @Test
    void crashingAndSilentSpeakersAreReported() {
        cluster.speaker("a", false, cluster.now, "CrashLoopBackOff");
        cluster.reports.remove("b");
        cluster.report("c").version = "";
        assertEquals(
                List.of("error speaker-not-ready/a", "warning no-report/b", "warning no-report/c"), cluster.problems());
        cluster.run("/doctor").assertHas(1, "CrashLoopBackOff", "Nodes and speakers failed");
        cluster.node("a", false, false, Map.of());
        assertEquals(List.of("warning no-report/b", "warning no-report/c", "warning node-down/a"), cluster.problems());
    }

    @Test
    void aSpeakerThatCannotOpenItsPortIsReportedBeforeItIsReady() {
        cluster.speaker("a", false, cluster.now, "");
        cluster.reportProblem("a", true, "GossipBindFailed", "192.0.2.1:7946", "the port is in use");
        cluster.reportProblem("a", false, "ReversePathFilter", "eth0", "this may be left from the previous Pod");
        assertEquals(List.of("error GossipBindFailed/192.0.2.1:7946/a"), cluster.problems());
    }

    @Test
    void havingNoSpeakersIsAnErrorOnlyIfThereAreAdvertisements() {
        cluster.speakers.clear();
        cluster.waitForGracePeriod();
        assertEquals(List.of("error no-speakers"), cluster.problems());
        cluster.advertisements = List.of();
        assertEquals(List.of("warning no-advertisement/home"), cluster.problems());
    }

    @Test
    void aNodeWithoutASpeakerIsReportedOnlyIfItShouldHaveOne() {
        cluster.node("d", true, false, Map.of("kubernetes.io/os", "linux", "kubernetes.io/arch", "amd64"));
        daemonSet(3, 3);
        assertEquals(List.of(), cluster.problems(), "a selector or a taint keeps it away");
        daemonSet(4, 3);
        assertEquals(List.of(), cluster.problems(), "its Pod may be being replaced");
        cluster.waitForGracePeriod();
        cluster.run("/doctor").assertHas(1, "DaemonSet metallb-speaker has 3 of 4 speaker Pods; d has none.");
        cluster.node("d", true, false, Map.of("kubernetes.io/os", "linux", "kubernetes.io/arch", "riscv64"));
        assertEquals(List.of("warning no-image/d"), cluster.problems());
    }

    @Test
    void aSpeakerWithAnotherVersionIsNamed() {
        cluster.report("c").version = "0.9.0";
        cluster.run("/doctor").assertHas(1, "0.9.0 on c");
        cluster.run("/version?client=1.1")
                .assertHas(0, "Plugin: 1.1\nController: 1.0.0\nSpeakers: 0.9.0 (1 node), 1.0.0 (2 nodes)\n");
    }

    @Test
    void versionsAreListedOldestFirst() {
        cluster.report("a").version = "0.10.0";
        cluster.report("c").version = "0.9.0";
        cluster.run("/doctor").assertHas(1, "0.9.0 on c; 0.10.0 on a");
        cluster.run("/version").assertHas(0, "Speakers: 0.9.0 (1 node), 0.10.0 (1 node), 1.0.0 (1 node)\n");
    }

    @Test
    void reportedProblemsAreShownWithoutTheirSymptoms() {
        cluster.reportProblem("a", false, "GossipUdpBlocked", "b", "member b responds over TCP only");
        cluster.reportProblem("a", true, "SomethingNew", "eth0", "it is broken");
        cluster.reportProblem("a", false, "FramesBlocked", "eth0", "a symptom of the blocked UDP port");
        assertEquals(List.of("error SomethingNew/eth0/a", "warning GossipUdpBlocked/b/a"), cluster.problems());
        cluster.run("/doctor")
                .assertHas(1, "UDP 7946 is blocked between b and a.", "SomethingNew on a (eth0): it is broken.");
        cluster.run("/doctor?format=json")
                .assertHas(
                        1, "\"code\":\"node-problem\"", "\"docs\":\"troubleshooting/problems.md#gossip-udp-blocked\"");
        cluster.speakers.remove("a");
        assertEquals(List.of(), cluster.problems(), "the report of a removed speaker is stale");
    }

    @Test
    void theSameReportFromSeveralNodesIsOneProblem() {
        List.of("a", "b")
                .forEach(node ->
                        cluster.reportProblem(node, false, "ReversePathFilter", "eth1", "rp_filter is 1 on eth1"));
        assertEquals(List.of("warning ReversePathFilter/eth1"), cluster.problems());
        assertEquals(
                List.of(Level.WARNING, Level.WARNING, Level.OK),
                cluster.overview("").nodes().stream().map(NodeRow::level).toList());
    }

    @Test
    void aPoolWithoutAnAdvertisementIsAnErrorOnlyIfItIsUsed() {
        cluster.service("web");
        cluster.pools = List.of(cluster.pools.getFirst(), TestCluster.pool("spare", "192.0.2.200", "192.0.2.210"));
        cluster.advertisements = List.of(TestCluster.advertisement("typo", List.of("hom"), List.of(), List.of()));
        assertEquals(
                List.of("error no-advertisement/home", "warning no-advertisement/spare", "warning unknown-pool/typo"),
                cluster.problems());
        cluster.isWatched = false;
        assertEquals(
                List.of("warning unknown-pool/typo"), cluster.problems(), "the metric cannot see BGPAdvertisements");
    }

    @Test
    void anAdvertisementWithoutAnEligibleNodeIsOneProblemForAllOfItsPools() throws InvalidTextException {
        cluster.pools = List.of(cluster.pools.getFirst(), TestCluster.pool("spare", "192.0.2.200", "192.0.2.210"));
        LabelSelector rack = new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("rack", "9")));
        cluster.advertisements = List.of(TestCluster.advertisement("rack", List.of(), List.of(rack), List.of()));
        assertEquals(List.of("warning no-node/rack"), cluster.problems());
        cluster.service("web");
        cluster.run("/status")
                .assertHas(
                        1,
                        "1 Service is not announced: no node matches the nodeSelectors of L2Advertisement \"rack\" (rack=9).");
        cluster.node("b", true, false, Map.of("rack", "9", NodeView.EXCLUDE_LABEL, ""));
        assertEquals(List.of("error excluded/rack"), cluster.problems());
        assertEquals(
                List.of(Level.ERROR, Level.ERROR),
                cluster.overview("").pools().stream().map(PoolRow::level).toList());
        cluster.reports.values().forEach(report -> report.ignoreExcludeLabel = true);
        assertEquals(List.of(), cluster.problems());
    }

    @Test
    void nodeAddressesInAPoolAreListed() {
        cluster.pools = List.of(TestCluster.pool("home", "192.0.2.2", "192.0.2.110"));
        cluster.run("/doctor").assertHas(1, "contains node addresses: 192.0.2.2 (b), 192.0.2.3 (c).");
    }

    @Test
    void invalidPoolsAreReportedOnce() {
        cluster.poolError = "IPAddressPool m/b: spec.addresses[0] overlaps";
        cluster.report("a").configError = cluster.poolError;
        assertEquals(List.of("error configuration"), cluster.problems());
    }

    @Test
    void eachInstallationFaultIsItsOwnProblem() {
        cluster.namespaceLabels = Map.of("pod-security.kubernetes.io/enforce", "baseline");
        cluster.readinessProblems.add("webhooks: no certificate yet");
        cluster.polled = new OnDemandState.Polled(
                Optional.empty(),
                Map.of("old", "another controller runs"),
                Optional.of("the caBundle differs"),
                MigrationState.COMPLETE,
                List.of());
        cluster.gaps.add(new DataGap(DataGap.Topic.BGP, "watch bgppeers"));
        cluster.waitForGracePeriod();
        assertEquals(
                List.of(
                        "error another-controller/old",
                        "error controller-not-ready",
                        "error pod-security/metallb-system",
                        "error webhook-authority/metallb-webhook-configuration",
                        "warning rights"),
                cluster.problems());
        cluster.run("/doctor").assertHas(1, "watch bgppeers", "BGP unknown", "resources unchecked");
    }
}
