package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.TestCluster.Output;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.check.ServiceStatus.State;
import dev.metallbj.election.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The remark about a split appears only where a split can explain the problem. Gossip has lost node c in each test. */
class SplitRemarkTest {
    private static final String REMARK = "a node without access to the API server may be announcing the IP";
    private static final String NO_ENDPOINTS = "no ready endpoints";
    private static final String NO_STATUS = "wins the election, but its speaker reports no announcement";
    private static final Map<String, String> EXCLUDED = Map.of(NodeView.EXCLUDE_LABEL, "");

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web");

    @BeforeEach
    void loseNode() {
        web.home = "b";
        cluster.report("a").deadPeers.put("c", cluster.now);
        cluster.report("b").deadPeers.put("c", cluster.now);
    }

    /** Writes what Kubernetes does when it no longer hears from a kubelet. */
    private void markNotReady(String node, Map<String, String> labels) {
        cluster.node(node, false, false, labels);
        cluster.speaker(node, false, cluster.now, "");
    }

    private static void onlyUnreadyPodOn(TestService service, String node) {
        service.endpoints = Set.of();
        service.unreadyEndpoints = Set.of(node);
    }

    private void assertWhy(String cause, boolean hasRemark, State state) {
        cluster.waitForGracePeriod();
        Output why = cluster.run("/why?service=shop/web");
        why.assertHas(1, cause);
        assertEquals(hasRemark, why.text().contains(REMARK), why.text());
        assertEquals(
                state,
                cluster.diagnose()
                        .service(new ServiceKey("shop", "web"))
                        .orElseThrow()
                        .state());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUnreadyPodOnTheLostNodeMayStillRun(boolean isLocal) {
        web.isLocal = isLocal;
        onlyUnreadyPodOn(web, "c");
        markNotReady("c", Map.of());
        assertWhy(isLocal ? "the only node with a Pod is c" : NO_ENDPOINTS, true, State.SILENT);
    }

    @Test
    void aMissingStatusIsUnknownBeforeAndAfterTheLostNodeBecomesNotReady() {
        assertWhy(NO_STATUS, true, State.UNKNOWN);
        markNotReady("c", Map.of());
        assertWhy(NO_STATUS, true, State.UNKNOWN);
    }

    @Test
    void anEarlierCrashDoesNotHideASplit() {
        cluster.node("c", false, false, Map.of());
        cluster.crash("c", "OOMKilled");
        assertWhy(NO_STATUS, true, State.UNKNOWN);
    }

    @Test
    void anUnreadySpeakerThatSendsProofFramesHasNotCrashed() {
        onlyUnreadyPodOn(web, "c");
        cluster.speaker("c", false, cluster.now, "");
        cluster.reportProblem("a", true, "GossipBlocked", "c", "gossip cannot reach node c");
        assertWhy(NO_ENDPOINTS, true, State.SILENT);
    }

    @Test
    void aLostNodeMayForwardToANotReadyNodeWithoutASpeaker() {
        cluster.node("d", false, false, Map.of());
        onlyUnreadyPodOn(web, "d");
        assertWhy(NO_ENDPOINTS, true, State.SILENT);

        web.isLocal = true;
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
    }

    @Test
    void anUnreadyPodOnAHealthyNodeIsNotExplained() {
        onlyUnreadyPodOn(web, "a");
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
        markNotReady("c", Map.of());
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
    }

    @Test
    void aCrashedSpeakerIsNoSplit() {
        cluster.crash("c", "OOMKilled");
        cluster.now = cluster.now.plusSeconds(10);
        assertWhy(NO_STATUS, false, State.SILENT);
        onlyUnreadyPodOn(web, "c");
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
    }

    @Test
    void aSpeakerWithAStandInIsNoSplit() {
        cluster.report("a").standInFor = Set.of("c");
        onlyUnreadyPodOn(web, "c");
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestartingSpeakerIsNoSplit(boolean isReadyAgain) {
        cluster.now = cluster.now.plusSeconds(5);
        cluster.speaker("c", isReadyAgain, cluster.now, "");
        onlyUnreadyPodOn(web, "c");
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
    }

    @Test
    void aNodeWithoutASpeakerPodIsNoSplit() {
        cluster.speakers.remove("c");
        assertWhy(NO_STATUS, false, State.SILENT);
    }

    @Test
    void aNodeThatIsDeclaredShutDownIsNoSplit() {
        markNotReady("c", Map.of());
        cluster.markShutDown("c");
        assertWhy(NO_STATUS, false, State.SILENT);
    }

    @Test
    void aSpeakerThatStillWritesToTheApiIsNoSplit() {
        cluster.report("c").heartbeatExpiry = Optional.of(cluster.now.plusSeconds(60));
        onlyUnreadyPodOn(web, "c");
        assertWhy(NO_ENDPOINTS, false, State.SILENT);
    }

    @Test
    void aLocalServiceNeedsAnEndpointOnTheLostNode() {
        web.local("b");
        assertWhy(NO_STATUS, false, State.SILENT);

        cluster.node("b", true, false, EXCLUDED);
        assertWhy("b, which has the label", false, State.SILENT);

        markNotReady("c", Map.of());
        web.unreadyEndpoints = Set.of("c");
        assertWhy("b, which has the label", true, State.SILENT);
    }

    @Test
    void aLostNodeWithTheExcludeLabelAnnouncesNothing() {
        web.local("c");
        cluster.node("c", true, false, EXCLUDED);
        assertWhy("the only node with a ready Pod is c", false, State.SILENT);

        cluster.reports.values().forEach(report -> report.ignoreExcludeLabel = true);
        assertWhy("the only node with a ready Pod is c", true, State.SILENT);
    }

    @Test
    void aLostNodeThatNoAdvertisementSelectsAnnouncesNothing() throws Exception {
        LabelSelector selector = new LabelSelector(List.of(LabelSelector.Requirement.ofLabel("role", "edge")));
        Map<String, String> edge = Map.of("role", "edge");
        cluster.node("b", true, false, edge);
        cluster.advertisements = List.of(TestCluster.advertisement("edge", List.of(), List.of(selector), List.of()));
        assertWhy(NO_STATUS, false, State.SILENT);

        cluster.node("c", true, false, edge);
        assertWhy(NO_STATUS, true, State.UNKNOWN);
    }

    @Test
    void aLostNodeMayKeepItsBgpRoutes() {
        cluster.advertisements = List.of();
        cluster.bgpAdvertisements.add(
                new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));
        onlyUnreadyPodOn(web, "c");
        markNotReady("c", Map.of());
        assertWhy(NO_ENDPOINTS, true, State.SILENT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"api", "www"})
    void anUnrelatedServiceWithTheSameProblemDoesNotHideTheRemark(String other) {
        onlyUnreadyPodOn(cluster.service(other), "a");
        onlyUnreadyPodOn(web, "c");
        markNotReady("c", Map.of());
        cluster.run("/doctor").assertHas(1, "2 Services are not announced. For example: " + NO_ENDPOINTS, REMARK);
    }
}
