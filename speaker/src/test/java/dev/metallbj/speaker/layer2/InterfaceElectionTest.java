package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how interface state and shared IPs decide which speaker announces (behaviour 5, rule sets). */
class InterfaceElectionTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final String OURS = rankedLike("node-1", "node-2", "node-3");
    private static final String THEIRS = rankedLike("node-2", "node-1", "node-3");
    private static final String SHARED = "198.51.100.250";
    private static final Links NO_LINKS = new Links(List.of(), Map.of());

    private final AnnouncerFixture bench = new AnnouncerFixture();

    InterfaceElectionTest() {
        bench.cluster.node("node-2", Map.of());
        bench.cluster.node("node-3", Map.of());
        bench.peer(2).announce(THEIRS);
        bench.peer(3);
        bench.cluster.service("ours", OURS);
        bench.cluster.service("theirs", THEIRS);
        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(OURS));
        assertFalse(bench.announces(THEIRS));
        bench.sent.clear();
        bench.events.clear();
    }

    @Test
    void yieldsWhileItsInterfacesAreDown() {
        Links before = bench.links;
        bench.links = NO_LINKS;
        bench.iterate();
        assertFalse(bench.announces(OURS));
        assertEquals(List.of(), bench.gossip.metadata.orElseThrow().interfaces(), "peers see no interface");
        assertEquals(List.of(), bench.events, "node-2 announces, so there is nothing to warn of");

        bench.links = before;
        bench.iterate();
        assertTrue(bench.announces(OURS));
    }

    @Test
    void takesOverOnlyTheIpsOfAPeerThatLostItsInterface() {
        setPeerInterfaces(2, false);
        bench.peer(2).withdraw(THEIRS);
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(THEIRS));
        assertEquals(Set.of(THEIRS), claimed());

        bench.sent.clear();
        setPeerInterfaces(2, false, "eth0", "eth1");
        bench.peer(2).announce(THEIRS);
        bench.advance(Duration.ofSeconds(10));
        assertFalse(bench.announces(THEIRS));
        assertEquals(Set.of(), claimed());
    }

    @Test
    void peerGainingAnInterfaceMovesNothing() {
        setPeerInterfaces(2, false, "eth0", "eth1");
        bench.advance(Duration.ofSeconds(10));
        assertFalse(bench.announces(THEIRS));
        assertEquals(Set.of(), claimed());
        assertEquals(List.of(), bench.events);
    }

    @Test
    void truncatedInterfaceListCountsAsUp() {
        setPeerInterfaces(2, true);
        bench.iterate();
        assertFalse(bench.announces(THEIRS));
    }

    @Test
    void onlyAllowedInterfacesCount() {
        bench.cluster.config = FakeCluster.config(List.of("eth1"));
        setPeerInterfaces(3, false, "eth1");
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(3));
        assertFalse(bench.announces(OURS));
        assertEquals(List.of(), bench.events, "node-3 has it");

        bench.links = new Links(List.of(AnnouncerFixture.link(3, "eth1", "02:00:5e:10:00:03")), Map.of());
        bench.iterate();
        assertTrue(bench.announces(OURS));
    }

    @Test
    void usesItsOwnTruncatedInterfaceListLikeItsPeers() {
        bench.links = new Links(
                IntStream.range(0, 100)
                        .mapToObj(i -> AnnouncerFixture.link(10 + i, "interface-" + i, "02:00:5e:10:00:05"))
                        .toList(),
                Map.of());
        bench.cluster.config = FakeCluster.config(List.of("eth0"));
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(4));
        assertFalse(bench.announces(OURS));
        assertTrue(bench.events.getFirst().contains("announceFailed"), "peers consider this node the winner");
    }

    @Test
    void ignoresInterfacesWhileAMetalLbSpeakerIsAMember() {
        bench.gossip.peer("node-3", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        setPeerInterfaces(2, false);
        bench.iterate();
        assertFalse(bench.announces(THEIRS));
    }

    @Test
    void sharedIpIsAnnouncedByTheWinnerOfItsFirstService() {
        bench.peer(2).announce(SHARED);
        bench.cluster.service("a", THEIRS, SHARED);
        bench.cluster.service("b", OURS, SHARED);
        bench.serviceChanged("a");
        bench.serviceChanged("b");
        bench.iterate();
        assertTrue(bench.announces(OURS));
        assertFalse(bench.announces(SHARED), "node-2 wins the first Service");

        bench.cluster.service("a", false, THEIRS, SHARED);
        bench.serviceChanged("a");
        bench.advance(Duration.ofSeconds(10));
        assertFalse(bench.announces(SHARED), "node-2 still serves the second Service");

        bench.cluster.services.remove("default/a");
        bench.serviceChanged("a");
        bench.peer(2).withdraw(SHARED);
        bench.advance(Duration.ofMillis(1));
        assertTrue(bench.announces(SHARED));
    }

    @Test
    void everyWinnerAnnouncesASharedIpWhileAMetalLbSpeakerIsAMember() {
        bench.gossip.peer("node-3", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.cluster.service("a", THEIRS, SHARED);
        bench.cluster.service("b", OURS, SHARED);
        bench.serviceChanged("a");
        bench.serviceChanged("b");
        bench.iterate();
        assertTrue(bench.announces(SHARED));
    }

    private void setPeerInterfaces(int number, boolean truncated, String... interfaces) {
        List<MemberMeta.Interface> list = Arrays.stream(interfaces)
                .map(name -> new MemberMeta.Interface(name, FakeGossip.mac(number)))
                .toList();
        bench.peer(number).interfaces(list, truncated);
    }

    private Set<String> claimed() {
        return bench.sent.stream()
                .map(ArpPacket::senderIp)
                .map(IpAddress::toString)
                .filter(ip -> !ip.equals("0.0.0.0")) // Skips probes to the new owner.
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static String rankedLike(String... nodes) {
        for (int i = 1; i < 250; i++) {
            String ip = "198.51.100." + i;
            if (NodeOrder.of(IpAddress.parse(ip), NODES).nodes().equals(List.of(nodes))) {
                return ip;
            }
        }
        throw new AssertionError("no IP in the range has this node order");
    }
}
