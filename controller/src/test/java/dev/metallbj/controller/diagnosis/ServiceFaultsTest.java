package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Pool;
import dev.metallbj.config.ServiceAllocation;
import dev.metallbj.controller.allocator.SuggestedFix;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.render.Overview;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.report.ElectionReport;
import dev.metallbj.text.ProblemFormats;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each fault of a Service is one problem, with the same cause in every view, however many Services it affects. */
class ServiceFaultsTest {
    private final TestCluster cluster = new TestCluster();

    private void services(int count, Consumer<TestService> setup) {
        IntStream.range(0, count).forEach(i -> setup.accept(cluster.service("s" + i)));
    }

    private void assertEveryView(String problem, int whyExit, String cause) {
        assertEveryView(problem, whyExit, cause, cause);
    }

    private void assertEveryView(String problem, int whyExit, String cause, String causeOfFirstService) {
        assertEquals(List.of(problem), cluster.problems());
        cluster.run("/status").assertHas(problem.startsWith("error") ? 1 : 0, cause);
        cluster.run("/doctor").assertHas(1, cause);
        cluster.run("/why?service=shop/s0").assertHas(whyExit, causeOfFirstService);
        Overview page = cluster.overview("");
        assertTrue(page.findings().getFirst().text().contains(cause), page.findings()::toString);
        assertEquals(page.findings().getFirst().level(), page.health().level());
    }

    private void kill(String node) {
        cluster.reports.forEach((reporter, report) -> {
            if (!reporter.equals(node)) {
                report.deadPeers.put(node, cluster.now);
            }
        });
    }

    @Test
    void wrongInterfaceNamesTheAdvertisementAndTheValue() {
        services(294, _ -> {});
        cluster.advertisements = List.of(TestCluster.advertisement("big", List.of(), List.of(), List.of("ens192")));
        String text = cluster.run("/status").text();
        assertTrue(text.startsWith("""
                0 of 294 IPs announced, 1 error
                ERROR  294 Services are not announced: L2Advertisement "big" allows only interface ens192, which is missing or excluded on every node (a, b and c have eth0).
                       Fix: change spec.interfaces of L2Advertisement "big": `kubectl -n metallb-system patch l2advertisement.metallb.io big --type merge -p '{"spec":{"interfaces":["eth0"]}}'`. If the interface exists, the speakers exclude its name: see the chart value speaker.excludeInterfaces.
                       Services: shop/s0, shop/s1, shop/s10, shop/s100, shop/s101 and 289 more
                """), text);
        assertEveryView("error no-interface/big", 1, "ens192");
        cluster.isWatched = false;
        assertEquals(List.of("error no-interface/big"), cluster.problems(), "the metric needs no extra watch for it");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void missingEndpointsAreOneWarning(int count) {
        services(count, service -> service.endpoints = Set.of());
        assertEveryView("warning no-endpoints", 1, "not announced: no ready endpoints.");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void aLocalPodOnAnExcludedNodeNamesTheLabel(int count) {
        services(count, service -> service.local("c"));
        cluster.node("c", true, false, Map.of(NodeView.EXCLUDE_LABEL, ""));
        assertEveryView(
                "error no-local-endpoint/excluded_by_label",
                1,
                "externalTrafficPolicy is Local and the only node with a ready Pod is c, which has the label "
                        + NodeView.EXCLUDE_LABEL);
        cluster.reports.values().forEach(report -> report.ignoreExcludeLabel = true);
        assertEquals(List.of(), cluster.problems());
    }

    @Test
    void aDeletedServiceNamesItsFinalizerAlsoToTheServiceThatWaitsForItsIp() {
        TestService old = cluster.service("old").on("a");
        old.awaitedFinalizers = List.of("example.com/cleanup");
        String cause =
                "shop/old is being deleted, but keeps its IP while it waits for finalizer \"example.com/cleanup\"";
        cluster.run("/doctor").assertHas(0, cause, "kubectl -n shop edit service old");

        old.announcements = List.of();
        old.endpoints = Set.of();
        old.hasPods = false;
        assertEquals(List.of("address-in-use/deleted/example.com/cleanup"), cluster.notes());
        cluster.run("/doctor").assertHas(0, cause);

        cluster.pending("s0", "AddressInUse", "port TCP/80 is already in use on \"198.18.0.1\": by shop/old");
        assertEveryView("error address-in-use/waiting/example.com/cleanup", 1, cause);

        cluster.service("older").on("a");
        cluster.pending("s0", "AddressInUse", "address also in use by shop/old,shop/older");
        assertEveryView("error address-in-use", 1, "shop/older");
    }

    @Test
    void theStatusOfADeadNodeIsIgnoredWhileTheNodeIsStillReady() {
        cluster.service("s0").on("b").local("b");
        kill("b");
        assertEquals(List.of("error no-local-endpoint/no_live_speaker", "warning node-down/b"), cluster.problems());
        cluster.run("/why?service=shop/s0")
                .assertHas(
                        1,
                        "shop/s0 is not announced.",
                        "b, which is down",
                        "a node without access to the API server may be announcing the IP",
                        "a and c cannot reach b on 192.0.2.2:7946 (TCP and UDP)");
        cluster.run("/nodes").assertHas(0, "b Down 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void aCompletedFailoverIsOneWarning(int count) {
        services(count, service -> service.on("a"));
        kill("b");
        cluster.services.keySet().forEach(key -> cluster.moved(key.name(), "b", "a", "failover", 300));
        assertEveryView(
                "warning node-down/b",
                0,
                "Node b is down; " + Phrases.count(count, "IP") + " failed over at 12:00:00 UTC");
        assertEquals(count, cluster.overview("").findings().getFirst().serviceCount());

        cluster.services.values().forEach(service -> service.endpoints = Set.of("a", "c"));
        assertEveryView("warning node-down/b", 0, "failed over at");
        assertEquals(List.of(), cluster.overview("").services().getFirst().problems(), "no Pod is on the node");
    }

    @Test
    void anIsolatedSpeakerDoesNotMakeTheOthersLookDead() {
        kill("b");
        cluster.report("b").deadPeers.putAll(Map.of("a", cluster.now.plusSeconds(1), "c", cluster.now.plusSeconds(1)));
        cluster.reportProblem("b", true, "GossipPeerSilent", "a", "member a is unreachable");
        assertEquals(List.of("warning node-down/b"), cluster.problems());
    }

    @Test
    void ofTwoNodesTheNewerReportWins() {
        cluster.nodes.remove("c");
        cluster.speakers.remove("c");
        cluster.reports.remove("c");
        cluster.report("a").deadPeers.put("b", cluster.now.minusSeconds(60));
        cluster.report("b").deadPeers.put("a", cluster.now);
        assertEquals(List.of("warning node-down/a"), cluster.problems());
    }

    @Test
    void aNodeThatStillRepliesIsBlockedAndNotDown() {
        cluster.service("s0").on("b");
        kill("b");
        cluster.reportProblem("a", true, "GossipBlocked", "b", "gossip cannot reach node b");
        assertEveryView("error gossip-blocked", 0, "a and c cannot reach b on 192.0.2.2:7946 (TCP and UDP)");
    }

    @Test
    void aFirewalledNodeWithoutIpsIsBlockedUntilItsHeartbeatExpires() {
        cluster.service("s0").on("a");
        kill("b");
        cluster.report("b").deadPeers.putAll(Map.of("a", cluster.now, "c", cluster.now));
        cluster.report("b").heartbeatExpiry = Optional.of(cluster.now.plus(ElectionReport.HEARTBEAT_TIMEOUT));
        assertEveryView("error gossip-blocked", 0, "a and c cannot reach b on 192.0.2.2:7946 (TCP and UDP)");
        assertTrue(cluster.diagnose().dependsOnTime());

        cluster.reportProblem("a", true, "GossipPeerSilent", "b", "TCP 192.0.2.2:7946 refuses connections");
        assertEquals(List.of("error gossip-blocked"), cluster.problems());

        cluster.now = cluster.now.plus(ElectionReport.HEARTBEAT_TIMEOUT);
        assertEquals(List.of("warning node-down/b"), cluster.problems());
    }

    @Test
    void theHeartbeatOfASurvivorIsNoProblem() {
        kill("b");
        cluster.report("a").heartbeatExpiry = Optional.of(cluster.now.plus(ElectionReport.HEARTBEAT_TIMEOUT));
        assertEquals(List.of("warning node-down/b"), cluster.problems());
    }

    @Test
    void aFirewallStaysOneProblemWhileTheReportsChange() {
        cluster.service("s0").on("b");
        cluster.reportProblem("a", true, "GossipBlocked", "b", "gossip cannot reach node b");
        assertEquals(List.of("error gossip-blocked"), cluster.problems());

        cluster.report("a").problems.clear();
        String silent = "does not respond; if the host is up, a firewall drops the packets";
        Map.of("a", "b", "b", "c", "c", "a")
                .forEach((node, peer) -> cluster.reportProblem(node, true, "GossipPeerSilent", peer, silent));
        assertEveryView("error gossip-blocked", 0, "a, b and c cannot reach each other on port 7946");
        cluster.run("/doctor")
                .assertHas(
                        1,
                        "Fix: allow TCP and UDP port 7946 between all nodes in the firewall.",
                        "the cable or the VPN");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void anIpConflictNamesTheOtherHost(int count) {
        services(
                count,
                service -> cluster.reportProblem(
                        "b",
                        true,
                        "AddressConflict",
                        service.on("b").addresses.getFirst(),
                        "another host (MAC 02:00:00:00:00:99 on interface eth0) uses this IP"));
        String cause = "IP conflict: 198.18.0.1 (shop/s0) is also used by MAC 02:00:00:00:00:99, seen on b/eth0";
        assertEveryView(count == 1 ? "error AddressConflict/198.18.0.1/b" : "error AddressConflict", 1, cause);
        assertTrue(cluster.run("/why?service=shop/s0")
                .text()
                .lines()
                .findFirst()
                .orElseThrow()
                .contains(cause));
        cluster.run("/who?address=198.18.0.1").assertHas(1, cause);
    }

    @Test
    void mergedConflictsMarkEveryReportingNodeAndQuoteAReportWithDetails() {
        cluster.reportProblem(
                "a",
                true,
                "AddressConflict",
                "198.18.0.2",
                ProblemFormats.formatConflict(new ProblemFormats.ConflictingHost("02:00:00:00:00:99", "eth0")));
        cluster.reportProblem("b", true, "AddressConflict", "198.18.0.1", "");
        services(2, _ -> {});
        assertEveryView(
                "error AddressConflict",
                1,
                "MAC 02:00:00:00:00:99",
                "198.18.0.1 (shop/s0) is also used by another host");
        cluster.run("/why?service=shop/s1").assertHas(1, "MAC 02:00:00:00:00:99");
        assertEquals(
                List.of(Level.ERROR, Level.ERROR, Level.OK),
                cluster.overview("").nodes().stream().map(NodeRow::level).toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void aMisspelledAnnotationSuggestsTheRightOne(int count) {
        services(count, service -> service.on("a").unknownAnnotations = List.of("metallb.io/adress-pool"));
        assertEveryView(
                "warning unknown-annotation/metallb.io/adress-pool", 0, "did you mean metallb.io/address-pool?");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 300})
    void aFullPoolIsAnErrorOnlyIfServicesArePending(int count) {
        cluster.usage = new ClusterSnapshot.PoolUsage(256, 0, 0, 0);
        assertEquals(List.of(), cluster.problems(), "a full pool is often intended");
        IntStream.range(0, count)
                .forEach(i -> cluster.pending(
                        "s" + i,
                        "Exhausted",
                        SuggestedFix.ADD_ADDRESSES.appendTo("no available IPs: no IP left in the pool \"home\"")));
        assertEveryView("error pool-exhausted/home", 1, "pending: no available IPs: no IP left in the pool \"home\".");
        cluster.run("/pools")
                .assertHas(0, "Pool exhausted; " + Phrases.count(count, "Service is", "Services are") + " pending");
    }

    @Test
    void aFullPoolThatTheServiceMayNotUseIsNotBlamed() {
        cluster.usage = new ClusterSnapshot.PoolUsage(256, 0, 0, 0);
        Pool home = cluster.pools.getFirst();
        var reserved = new ServiceAllocation(0, Set.of("office"), List.of(), List.of());
        cluster.pools = List.of(new Pool("home", Map.of(), home.ranges(), true, false, Optional.of(reserved)));
        cluster.pending("s0", "Exhausted", "no available IPs: the pool \"home\" does not allow the namespace");
        assertEquals(List.of("error pool-exhausted"), cluster.problems());
    }

    @Test
    void causesWithTheSameCodeAndDifferentFixesAreSeparateProblems() {
        cluster.pending("s0", "NotAllowed", "192.0.2.100 is in no pool. It previously had 192.0.2.1");
        cluster.pending("s1", "NotAllowed", SuggestedFix.REQUEST_POOL.appendTo("no available IPs") + " And more");
        assertEquals(
                List.of("error request-not-allowed", "error request-not-allowed/request_pool"), cluster.problems());
        cluster.run("/doctor")
                .assertHas(1, "had 192.0.2.1.\n Fix: request another IP", "IPs. And more.\n Fix: To use a pool");
    }

    @Test
    void messagesThatDifferOnlyInTheIpAreOneProblem() {
        IntStream.range(0, 3).forEach(i -> cluster.pending("s" + i, "NotAllowed", "192.0.2.10" + i + " is in no pool"));
        assertEveryView(
                "error request-not-allowed",
                1,
                "3 Services are pending. For example: 192.0.2.100 is in no pool.",
                "shop/s0 is pending: 192.0.2.100 is in no pool.");
        cluster.run("/why?service=shop/s2").assertHas(1, "192.0.2.102 is in no pool.");
    }

    @Test
    void aRejectedStatusWriteIsTheReasonForAPendingService() {
        cluster.service("s0").addresses = List.of();
        assertEquals(List.of(), cluster.problems(), "a new Service is pending for a moment");
        cluster.waitForGracePeriod();
        assertEquals(List.of("error not-assigned"), cluster.problems());
        cluster.pending("s0", ServiceInfo.AllocationFailure.WRITE_REJECTED, "denied by policy");
        assertEveryView("error write-rejected", 1, "1 Service is pending: denied by policy.");
    }

    @Test
    void aBacklogOfNewServicesIsAProblemOnlyIfItStopsShrinking() {
        cluster.service("last").addresses = List.of();
        cluster.waitForGracePeriod();
        cluster.service("first").on("a");
        assertEquals(List.of(), cluster.problems());
        cluster.waitForGracePeriod();
        assertEquals(List.of("error not-assigned"), cluster.problems());
    }

    @Test
    void aMissingStatusIsUnknownAtFirstAndThenAnError() {
        cluster.service("s0").home = "b";
        assertEquals(Level.UNKNOWN, cluster.overview("").health().level());
        cluster.run("/doctor").assertHas(1, "1 Service is waiting for a speaker's report", "Announcements unknown");
        cluster.waitForGracePeriod();
        assertEveryView(
                "error not-announced/b", 1, "node b wins the election, but its speaker reports no announcement");
        cluster.service("s1").announcements = List.of(new OnDemandState.Announcement("b", List.of(), cluster.now));
        assertEquals(List.of(), cluster.problems(), "the speaker is still writing statuses");
    }

    @ParameterizedTest
    @CsvSource({"a, 0", "a, 3", "b, 0", "b, 3"})
    void anEarlierRestorationDoesNotHideAnOutage(String node, int clockErrorHours) {
        Instant now = cluster.now;
        cluster.now = now.plus(Duration.ofHours(clockErrorHours));
        cluster.moved("s0", "", node, "rules", 7_000);
        cluster.now = now;
        cluster.service("s0").home = "b";
        assertEquals(List.of(), cluster.problems());
        cluster.waitForGracePeriod();
        assertEquals(List.of("error not-announced/b"), cluster.problems());
    }

    @Test
    void aMissingStatusIsNoProofOfAnOutageWhileASpeakerIsLost() {
        cluster.service("s0").home = "b";
        assertEquals(Level.UNKNOWN, cluster.overview("").health().level());
        cluster.waitForGracePeriod();
        cluster.run("/doctor").assertHas(1, "1 Service is not announced");

        kill("c");

        assertEquals(List.of("error not-announced/b", "warning node-down/c"), cluster.problems());
        String remark = "a node without access to the API server may be announcing the IP";
        cluster.run("/doctor").assertHas(1, "1 Service is in an unknown state: node b wins the election", remark);
        cluster.run("/why?service=shop/s0").assertHas(1, "shop/s0 has an unknown state", remark);
        cluster.run("/services").assertHas(0, "Unknown");
    }

    @Test
    void aRollingUpgradeAndADrainShowNoProblem() {
        cluster.service("kept").on("a");
        cluster.service("local").local("a");
        cluster.service("moving");
        cluster.speaker("a", false, cluster.now, "ContainerCreating");
        cluster.speaker("b", true, cluster.now, "");
        cluster.reports.remove("b");
        cluster.report("c").version = "0.9.0";
        cluster.report("c").standInFor = Set.of("a");
        cluster.reportProblem("c", true, "GossipPeerSilent", "a", "member a is unreachable");
        cluster.node("d", false, true, Map.of());
        cluster.speaker("d", false, TestCluster.START, "");
        cluster.waitForGracePeriod();
        assertEquals(List.of(), cluster.problems());
        cluster.run("/why?service=shop/kept").assertHas(0, "a keeps the IP while its speaker restarts");
    }

    @Test
    void unreadableStatusesAreUnknownAndNeverGreen() {
        cluster.service("s0");
        cluster.gaps.add(new DataGap(DataGap.Topic.ANNOUNCEMENTS, ""));
        assertEquals(Level.UNKNOWN, cluster.overview("").services().getFirst().level());
        cluster.run("/status").assertHas(1, "1 IP assigned, announcements unknown");
        cluster.waitForGracePeriod();
        assertEquals(List.of("warning status-unknown"), cluster.problems());
    }
}
