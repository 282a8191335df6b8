package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A Service's cause still names its failed node after Kubernetes has marked that node and its Pods as not ready. */
class NotReadyNodeTest {
    private static final String WHY = "/why?service=shop/web";
    private static final String NAMES_NODE = "Node b has a Pod of the Service, but is NotReady.";
    private static final String CHECK_PODS = "check why the Pods that match the selector are not ready";

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web");

    NotReadyNodeTest() {
        web.local("b");
    }

    private void loseInGossip(String node) {
        cluster.report("a").deadPeers.put(node, cluster.now);
    }

    private void markNotReady(String node, boolean isCordoned) {
        cluster.node(node, false, isCordoned, Map.of());
        cluster.speaker(node, false, cluster.now, "");
    }

    private void onlyUnreadyPodsOn(String... nodes) {
        web.endpoints = Set.of();
        web.unreadyEndpoints = Set.of(nodes);
    }

    /** The page's search matches the text of a Service's row. */
    private void assertRowHas(String text) {
        String row = cluster.overview("").services().getFirst().text();
        assertTrue(row.contains(text), row);
    }

    @Test
    void theErrorOfALocalServiceOutlastsTheReadinessOfItsNode() {
        loseInGossip("b");
        List<String> problems = List.of("error no-local-endpoint/no_live_speaker", "warning node-down/b");
        assertEquals(problems, cluster.problems());

        markNotReady("b", false);
        onlyUnreadyPodsOn("b");
        assertEquals(problems, cluster.problems());
        assertRowHas("the only node with a Pod is b, which is down");
        cluster.run("/status").assertHas(1, "b, which is down", "restore the node");
        cluster.run("/story?node=b").assertHas(1, "the only node with a Pod is b");
    }

    @Test
    void theErrorNamesAllFailedNodes() {
        markNotReady("b", false);
        markNotReady("c", false);
        onlyUnreadyPodsOn("b", "c");
        cluster.run("/status").assertHas(1, "the only nodes with a Pod are b and c, which are down");
    }

    @Test
    void theWarningOfAClusterServiceNamesTheNode() {
        web.isLocal = false;
        markNotReady("b", false);
        onlyUnreadyPodsOn("b");
        assertEquals(List.of("warning no-endpoints", "warning node-down/b"), cluster.problems());
        assertRowHas(NAMES_NODE);
        cluster.run("/status").assertHas(0, "no ready endpoints. " + NAMES_NODE, "`kubectl describe node b`");
    }

    @Test
    void aPodThatIsEvictedOrScaledToZeroIsANoteThatNamesTheNode() {
        markNotReady("b", false);
        onlyUnreadyPodsOn("b");
        web.hasPods = false;
        assertEquals(List.of("warning node-down/b"), cluster.problems());
        assertEquals(List.of("scaled-to-zero"), cluster.notes());
        assertRowHas("Node b has a terminating Pod of the Service, but is NotReady.");
        cluster.run(WHY).assertHas(1, "`kubectl describe node b`", "unless the workload is scaled to zero");
    }

    @Test
    void aDrainedNodeCausesNoError() {
        markNotReady("b", true);
        onlyUnreadyPodsOn("b");
        assertEquals(List.of("warning no-endpoints"), cluster.problems());
        cluster.run("/status").assertHas(0, NAMES_NODE);
    }

    @Test
    void podsThatAlsoFailOnAHealthyNodeCauseNoError() {
        markNotReady("b", false);
        onlyUnreadyPodsOn("a", "b");
        cluster.run("/status").assertHas(0, NAMES_NODE, CHECK_PODS);
    }

    @Test
    void aReadyNodeIsNotBlamedForItsUnreadyPod() {
        onlyUnreadyPodsOn("b");
        markNotReady("c", false);
        cluster.run("/status").assertHas(0, "no ready endpoints.\n", CHECK_PODS);

        loseInGossip("b");
        cluster.run("/status").assertHas(0, CHECK_PODS);
    }
}
