package dev.metallbj.speaker.layer2.ownership;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Decision.Announce;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.RuleSet;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.layer2.FakeCluster;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ElectionsTest {
    private static final String ADDRESS = "198.51.100.10";
    private static final int NODES = 500;
    private static final int DEAD = 300;

    /** 300 of 500 nodes are declared dead at once, and any of them may still reply. */
    @Test
    void deadNodeThatRepliesIsRankedInALargeCluster() {
        FakeCluster cluster = new FakeCluster();
        for (int i = 0; i < NODES; i++) {
            cluster.node("node-" + i, Map.of());
        }
        cluster.service("web", ADDRESS);
        ServiceView view = requireNonNull(cluster.services.get("default/web"));
        List<String> order =
                NodeOrder.of(IpAddress.parse(ADDRESS), cluster.nodes.keySet()).nodes();
        Set<String> live = new HashSet<>(order.subList(DEAD, NODES));
        Elections elections = new Elections(cluster);
        elections.follow(ElectionViews.of(new NodeSnapshot(cluster.nodes(), Members.of(live), false, RuleSet.SET_7)));
        ServiceState known = elections.newState("default/web", view);
        elections.prepare(known, view);

        String first = order.get(DEAD);
        assertEquals(first, ((Announce) elections.decide(known, view, Set.of())).winner());
        for (String dead : List.of(order.getFirst(), order.get(DEAD - 1))) {
            Announce wider = (Announce) elections.decide(known, view, Set.of(dead));
            assertEquals(List.of(dead, first), wider.ranking().subList(0, 2));
        }
    }
}
