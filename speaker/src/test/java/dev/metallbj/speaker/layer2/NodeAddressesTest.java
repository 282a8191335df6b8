package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.membership.meta.MemberMeta.Reach;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how the nodes' own addresses affect one of two speakers (behaviour 5.7 and 5.8). */
class NodeAddressesTest {
    private static final String V6 = "2001:db8::77";
    private static final String MAC = "02:00:5e:10:00:02";

    private final AnnouncerFixture bench = new AnnouncerFixture();

    NodeAddressesTest() {
        bench.cluster.node("node-2", Map.of());
        bench.links = new Links(List.of(AnnouncerFixture.dualStack(2, "eth0", MAC)), Map.of());
        setPeer(Set.of(IpFamily.values()), Set.of());
    }

    @Test
    void dualStackServiceLeavesANodeThatLosesIpv6() {
        String v4 = wonBy("node-1");
        bench.cluster.service("web", v4, V6);
        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(v4) && bench.announces(V6));

        bench.links = new Links(List.of(AnnouncerFixture.link(2, "eth0", MAC)), Map.of());
        bench.advance(Duration.ofSeconds(5));
        assertFalse(bench.announces(v4) || bench.announces(V6));
        Reach reach = bench.gossip
                .metadata
                .orElseThrow()
                .interfaces()
                .getFirst()
                .reach()
                .orElseThrow();
        assertEquals(Set.of(IpFamily.IPV4), reach.families());

        setPeer(Set.of(IpFamily.IPV4), Set.of());
        bench.inbox.wake();
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(v4), "no node has IPv6");
    }

    @Test
    void neverAnnouncesTheAddressOfAnotherNode() {
        String theirs = wonBy("node-1");
        String ours = wonBy("node-2");
        setNodeAddress("node-1", ours);
        setNodeAddress("node-2", theirs);
        bench.cluster.service("ours", ours, theirs);
        bench.cluster.service("theirs", theirs);
        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(ours));
        assertFalse(bench.announces(theirs));
    }

    @Test
    void serviceKeepsAnIpThatANodeAcquiresLater() {
        String ip = wonBy("node-1");
        bench.cluster.service("web", ip);
        bench.advance(Duration.ofSeconds(20));
        setNodeAddress("node-2", ip);
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(5));
        assertTrue(bench.announces(ip));
        assertEquals(
                1,
                bench.gossip.metadata.orElseThrow().servicesFirst().size(),
                "gossiped for speakers that start later");
    }

    @Test
    void newSpeakerLearnsAddressPrecedenceFromItsPeers() {
        String ip = wonBy("node-1");
        setNodeAddress("node-2", ip);
        setPeer(Set.of(IpFamily.values()), Set.of(IpAddress.parse(ip).v4Bits()));
        bench.cluster.service("web", ip);
        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(ip));
    }

    @Test
    void reportsTheLossOfTheGossipAddress() {
        Links before = new Links(bench.links.all(), Map.of(AnnouncerFixture.GOSSIP_ADDRESS, "eth0"));
        bench.links = before;
        bench.advance(Duration.ofSeconds(1));
        bench.links = new Links(before.all(), Map.of());
        bench.advance(Duration.ofSeconds(3));
        bench.links = before;
        bench.advance(Duration.ofSeconds(3));
        assertEquals(List.of(), bench.speakerEvents, "the address returned within the grace period");
        bench.links = new Links(before.all(), Map.of());
        bench.advance(Duration.ofMinutes(5));
        assertEquals(1, bench.speakerEvents.size());
        assertTrue(bench.speakerEvents.getFirst().startsWith("GossipAddressGone: "), bench.speakerEvents::toString);
        assertFalse(bench.speakerEvents.getFirst().contains("delete"), bench.speakerEvents::toString);

        bench.links = new Links(before.all(), Map.of(IpAddress.parse("192.0.2.99"), "eth0"));
        bench.advance(Duration.ofMinutes(6));
        assertTrue(bench.speakerEvents.getLast().contains("delete the speaker Pod"), bench.speakerEvents::toString);
    }

    private void setNodeAddress(String node, String ip) {
        bench.cluster.nodes.put(node, new NodeView(node, Map.of(), false, false, List.of(IpAddress.parse(ip))));
    }

    private void setPeer(Set<IpFamily> families, Set<Integer> servicesFirst) {
        MemberMeta.Interface eth0 = new MemberMeta.Interface(
                "eth0", FakeGossip.mac(2), Optional.of(new Reach(families, List.of())), Optional.empty(), false);
        MemberMeta meta = new MemberMeta(
                2,
                2,
                false,
                List.of(eth0),
                false,
                false,
                servicesFirst,
                false,
                MemberMeta.Takeovers.NONE,
                MemberMeta.GatewayDigests.NONE);
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.of(meta), 0, 0));
    }

    private static String wonBy(String node) {
        for (int i = 1; i < 250; i++) {
            String ip = "198.51.100." + i;
            if (NodeOrder.of(IpAddress.parse(ip), List.of("node-1", "node-2"))
                    .nodes()
                    .getFirst()
                    .equals(node)) {
                return ip;
            }
        }
        throw new AssertionError("no IP in the range has this node order");
    }
}
