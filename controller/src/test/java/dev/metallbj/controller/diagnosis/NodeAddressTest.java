package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.election.NodeView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The kernel replies for a node's own address, even if the exclude label keeps the speaker from announcing it. */
class NodeAddressTest {
    private static final String WHY = "/why?service=shop/web";

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web");

    NodeAddressTest() {
        cluster.pools = List.of(TestCluster.pool("home", "192.0.2.1", "192.0.2.1"));
        cluster.node("a", true, false, Map.of(NodeView.EXCLUDE_LABEL, ""));
        web.addresses = List.of("192.0.2.1");
    }

    @Test
    void theServiceOfTheOnlyNodeWorks() {
        cluster.nodes.keySet().retainAll(Set.of("a"));
        cluster.speakers.keySet().retainAll(Set.of("a"));
        web.endpoints = Set.of("a");

        cluster.run("/status").assertHas(0, "1 of 1 IP announced");
        cluster.run(WHY).assertHas(0, "is announced by a", "kernel replies");

        cluster.isWatched = false;
        assertEquals(List.of(), cluster.diagnose().problems(problem -> problem.level() == Level.ERROR), "the metric");
    }

    @Test
    void aLocalServiceNeedsAPodOnThatNode() {
        web.local("a");
        cluster.run(WHY).assertHas(0, "is announced by a");

        web.local("b");
        cluster.run(WHY).assertHas(1, "is not announced");
    }

    @Test
    void theServiceStillNeedsEndpoints() {
        web.endpoints = Set.of();
        cluster.run(WHY).assertHas(1, "no ready endpoints");
    }

    @Test
    void aNodeThatIsDownDoesNotReply() {
        List.of("b", "c").forEach(node -> cluster.report(node).deadPeers.put("a", cluster.now));
        cluster.run(WHY).assertHas(1, "is not announced");
    }

    @Test
    void aSecondIpStillNeedsASpeaker() {
        web.addresses = List.of("192.0.2.1", "2001:db8::1");
        cluster.run("/status").assertHas(1);
    }
}
