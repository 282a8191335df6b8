package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeView;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the announcer of node-1 when membership comes from the Kubernetes API instead of gossip. */
class WithoutGossipTest {
    private static final Set<String> NODES = Set.of("node-1", "node-2", "node-3");

    /** An IP that ranks node-2 first and node-1 second. */
    private static final String IP = ip("node-2", "node-1", "node-3");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    WithoutGossipTest() {
        bench.cluster.node("node-2", Map.of());
        bench.cluster.node("node-3", Map.of());
        bench.cluster.service("web", IP);
    }

    @Test
    void aNodeWithoutASpeakerDoesNotWin() {
        bench.iterate();
        assertFalse(bench.announces(IP), "every node counts");
        members("node-1", "node-3");
        assertTrue(bench.announces(IP));
        members("node-1", "node-2", "node-3");
        assertFalse(bench.announces(IP));
    }

    /** The other speakers see the same membership, so they already announce the IP. */
    @Test
    void nonMemberAnnouncesNothing() {
        members("node-1");
        assertTrue(bench.announces(IP));
        members("node-3");
        assertFalse(bench.announces(IP));
        members();
        assertFalse(bench.announces(IP));
    }

    /** The IPs of the lost node must not wait behind thousands of other Services. */
    @Test
    void evaluatesTheIpsOfALostNodeFirst() {
        for (int i = 0; i < 2_000; i++) {
            bench.cluster.service("a" + i, ip("node-3", "node-1", "node-2"));
        }
        members("node-1", "node-2", "node-3");
        while (!bench.announcer.unreadyReason().isEmpty()) {
            bench.iterate();
        }
        assertFalse(bench.announces(IP));
        members("node-1", "node-3");
        assertTrue(bench.announces(IP), "in the first iteration");
    }

    @Test
    void reportsThatNoNodeCanAnnounce() {
        for (String node : NODES) {
            bench.cluster.node(node, Map.of(NodeView.EXCLUDE_LABEL, ""));
        }
        members("node-1", "node-3");
        bench.advance(Duration.ofSeconds(5));
        assertEquals(1, bench.events.size(), () -> bench.events.toString());
        assertTrue(bench.events.getFirst().contains("no live speaker: node-2; label"), bench.events.getFirst());
    }

    @Test
    void terminatingSpeakerDoesNotAnnounceAgain() {
        for (Members known : List.of(Members.EVERY_NODE, Members.of(Set.of("node-1")))) {
            AnnouncerFixture stopping = new AnnouncerFixture();
            stopping.cluster.members = known;
            stopping.cluster.service("web", IP);
            stopping.iterate();
            assertTrue(stopping.announces(IP));
            stopping.events.clear();

            stopping.announcer.leave(false);
            stopping.clusterChanged();
            assertFalse(stopping.announces(IP));
            assertTrue(stopping.announcer.isDone());
            stopping.advance(Duration.ofSeconds(2));
            assertEquals(List.of(), stopping.events);
        }
    }

    private void members(String... nodes) {
        bench.cluster.members = Members.of(Set.of(nodes));
        bench.clusterChanged();
    }

    private static String ip(String... order) {
        for (int i = 1; i < 255; i++) {
            String ip = "198.51.100." + i;
            if (NodeOrder.of(IpAddress.parse(ip), NODES).nodes().equals(List.of(order))) {
                return ip;
            }
        }
        throw new AssertionError("no IP in the range has this node order");
    }
}
