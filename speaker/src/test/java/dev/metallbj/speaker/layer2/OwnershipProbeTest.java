package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that a node that gossip declares dead is probed before its IPs are taken over (behaviour 7.2 and 7.3). */
class OwnershipProbeTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final String THEIRS = rankedLike("node-2", "node-1", 0);
    private static final String THEIRS_TOO = rankedLike("node-2", "node-1", 1);
    private static final String LATER = rankedLike("node-2", "node-1", 2);
    private static final String BEHIND_TWO = rankedLike("node-2", "node-3", 0);

    private final AnnouncerFixture bench = new AnnouncerFixture();

    /** The IPs for which node-2 still replies. */
    private Set<String> answeredFor = Set.of();

    private Set<String> answeredOn = Set.of("eth0");

    OwnershipProbeTest() {
        bench.cluster.node("node-2", Map.of());
        bench.cluster.node("node-3", Map.of());
        bench.gossip.speaker(2, Status.ALIVE, 0);
        bench.gossip.speaker(3, Status.ALIVE, 0);
        bench.cluster.service("theirs", THEIRS);
        bench.cluster.service("theirs-too", THEIRS_TOO);
        bench.onSend = this::answer;
        bench.iterate();
        bench.advance(Duration.ofSeconds(20));
        bench.sent.clear();
    }

    @Test
    void probesASuspectNodeSoThatTakeoverIsImmediate() {
        status(Status.SUSPECT);
        bench.advance(Duration.ofMillis(240));
        ArpPacket probe = bench.sent.getFirst();
        assertEquals(ArpView.REQUEST, probe.operation());
        assertEquals(
                FakeGossip.mac(2), probe.destination(), "unicast: a fabric may reply to broadcasts for a dead node");
        assertEquals(IpAddress.parse("0.0.0.0"), probe.senderIp());
        assertEquals(6, bench.sent.size(), "two addresses, three times");
        status(Status.DEAD);
        assertTrue(bench.announces(THEIRS));
        assertTrue(bench.announces(THEIRS_TOO));
        assertFalse(bench.events.toString().contains("SplitBrain"), bench.events.toString());
    }

    @Test
    void probesBeforeTakingOverFromANodeThatWasNotSuspected() {
        status(Status.DEAD);
        assertFalse(bench.announces(THEIRS));
        bench.advance(Duration.ofMillis(149));
        assertFalse(bench.announces(THEIRS));
        bench.advance(Duration.ofMillis(2));
        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void doesNotTakeOverWhileTheDeadNodeReplies() {
        answeredFor = Set.of(THEIRS, THEIRS_TOO);
        status(Status.SUSPECT);
        bench.advance(Duration.ofMillis(240));
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(60));
        assertFalse(bench.announces(THEIRS));
        assertFalse(bench.announces(THEIRS_TOO));
        assertEquals(
                1,
                bench.events.stream()
                        .filter(e -> e.contains("SplitBrainAvoided"))
                        .count());
        assertTrue(bench.scrape().contains("metallb_layer2_split_brains_avoided 1"));
        answeredFor = Set.of();
        bench.advance(Duration.ofMillis(1_500));
        assertTrue(bench.announces(THEIRS));
        assertTrue(bench.announces(THEIRS_TOO));
    }

    @Test
    void takesOverOnlyTheIpsThatGetNoReply() {
        answeredFor = Set.of(THEIRS);
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(400));
        assertFalse(bench.announces(THEIRS));
        assertTrue(bench.announces(THEIRS_TOO));
    }

    @Test
    void decidesForEachInterfaceSeparately() {
        bench.links = new Links(
                List.of(
                        AnnouncerFixture.link(2, "eth0", "02:00:5e:10:00:02"),
                        AnnouncerFixture.link(3, "eth1", "02:00:5e:10:00:03")),
                Map.of());
        bench.iterate();
        answeredFor = Set.of(THEIRS, THEIRS_TOO);
        answeredOn = Set.of("eth1");
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(500));
        assertTrue(bench.announces(THEIRS, "eth0"));
        assertFalse(bench.announces(THEIRS, "eth1"));
        answeredOn = Set.of();
        bench.advance(Duration.ofMillis(1_500));
        assertTrue(bench.announces(THEIRS, "eth1"));
    }

    @Test
    void proxyArpRepliesDoNotDelayTheTakeover() {
        status(Status.SUSPECT);
        for (int i = 0; i < 24; i++) {
            claim(THEIRS, MacAddress.parse("02:00:5e:99:99:99"), Claim.Form.REPLY); // proxy ARP
            bench.advance(Duration.ofMillis(10));
        }
        status(Status.DEAD);
        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void deadNodeThatRepliesAlsoWinsNewServices() {
        answeredFor = Set.of(THEIRS, THEIRS_TOO, LATER);
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(5));
        bench.cluster.service("later", LATER);
        bench.serviceChanged("later");
        bench.advance(Duration.ofSeconds(30));
        assertFalse(bench.announces(LATER));
    }

    @Test
    void probesTheFirstOwnerAfterTwoNodesDie() {
        bench.cluster.service("behind", BEHIND_TWO);
        bench.serviceChanged("behind");
        answeredFor = Set.of(THEIRS, THEIRS_TOO, BEHIND_TWO);
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(500));
        bench.gossip.speaker(3, Status.DEAD, bench.now);
        bench.iterate();
        bench.advance(Duration.ofSeconds(10));
        assertFalse(
                bench.announces(BEHIND_TWO), "node-2 still replies, although node-3 ranked directly above this node");
        answeredFor = Set.of();
        bench.advance(Duration.ofMillis(1_500));
        assertTrue(bench.announces(BEHIND_TWO));
    }

    @Test
    void secondFailoverIsNotDelayedByTheFirstDeadNode() {
        bench.cluster.services.clear();
        bench.cluster.service("behind", BEHIND_TWO);
        bench.clusterChanged();
        status(Status.DEAD);
        bench.advance(Duration.ofMinutes(5));
        bench.gossip.speaker(3, Status.SUSPECT, bench.now);
        bench.iterate();
        bench.advance(Duration.ofMillis(240));
        bench.gossip.speaker(3, Status.DEAD, bench.now);
        bench.iterate();
        assertTrue(bench.announces(BEHIND_TWO), "both nodes were probed when node-3 became suspect");
    }

    @Test
    void reportsBlockedGossipOnlyAfterItHasTriedToJoin() {
        answeredFor = Set.of(THEIRS, THEIRS_TOO);
        bench.gossip.phase(Phase.STARTING, bench.now);
        status(Status.DEAD);
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        assertFalse(bench.events.toString().contains("SplitBrainAvoided"), bench.events.toString());

        bench.gossip.phase(Phase.ALONE, bench.now);
        bench.advance(Duration.ofSeconds(2));
        assertTrue(bench.events.toString().contains("SplitBrainAvoided"), bench.events.toString());
    }

    @Test
    void stopsProbingWhenTheNodeRejoins() {
        answeredFor = Set.of(THEIRS, THEIRS_TOO);
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(2));
        status(Status.ALIVE);
        bench.advance(Duration.ofSeconds(1));
        bench.sent.clear();
        bench.advance(Duration.ofSeconds(5));
        assertEquals(List.of(), bench.sent);
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(2));
        assertEquals(
                2,
                bench.events.stream()
                        .filter(e -> e.contains("SplitBrainAvoided"))
                        .count(),
                "once for each outage");
    }

    @Test
    void doesNotProbeANodeThatLeft() {
        status(Status.LEFT);
        assertTrue(bench.announces(THEIRS));
        bench.advance(Duration.ofMillis(200));
        assertFalse(bench.sent.stream().anyMatch(p -> p.senderIp().equals(IpAddress.parse("0.0.0.0"))));
    }

    @Test
    void doesNotProbeAMetalLbSpeaker() {
        bench.gossip.peer("node-2", new Peer(Status.DEAD, Optional.empty(), bench.now, bench.now));
        bench.iterate();
        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void classicRulesDisableProbes() {
        bench.gossip.peer("node-3", new Peer(Status.ALIVE, Optional.empty(), bench.now, bench.now));
        bench.iterate();
        status(Status.DEAD);
        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void discardsProbeResultsAfterRejoining() {
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(THEIRS));
        bench.gossip.phase(Phase.STARTING, bench.now);
        bench.advance(Duration.ofSeconds(1));
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        assertFalse(bench.announces(THEIRS));
        answeredFor = Set.of(THEIRS, THEIRS_TOO);
        bench.gossip.phase(Phase.ALONE, bench.now);
        bench.advance(Duration.ofSeconds(5));
        assertFalse(bench.announces(THEIRS), "node-2 is probed again");
    }

    @Test
    void probesASpeakerUnknownToGossipUntilItStopsReplying() {
        AnnouncerFixture alone = new AnnouncerFixture();
        alone.cluster.node("node-2", Map.of());
        alone.cluster.service("theirs", THEIRS);
        alone.gossip.phase(Phase.ALONE, 0);
        MacAddress mac = MacAddress.parse("02:00:5e:10:77:02");
        alone.cluster.pods = List.of(new SpeakerPod("node-2", List.of(IpAddress.parse("192.0.2.12")), ""));
        alone.neighbors = Map.of(mac, List.of(IpAddress.parse("192.0.2.12")));
        alone.iterate();
        alone.advance(Duration.ofSeconds(20));
        assertTrue(alone.announces(THEIRS));
        alone.sent.clear();
        alone.inbox.offer(new Claim(IpAddress.parse(THEIRS), mac, Claim.Form.GRATUITOUS_REPLY, "eth0"));
        alone.iterate();
        assertFalse(alone.announces(THEIRS));
        assertEquals(LivenessProbe.TARGET, alone.sent.removeFirst().senderIp(), "it is asked to claim its IPs again");
        alone.advance(Duration.ofMillis(240));
        assertEquals(List.of(), alone.sent);
        alone.advance(Duration.ofMillis(200));
        assertEquals(mac, alone.sent.getFirst().destination());
        assertTrue(alone.announces(THEIRS), "node-2 stopped replying");
    }

    @Test
    void takesOverAThousandIpsImmediately() {
        for (int i = 0; i < 1_000; i++) {
            bench.cluster.service("many-" + i, "198.51." + (101 + i / 250) + "." + i % 250);
        }
        bench.cluster.config = FakeCluster.config(List.of(), "198.51.100.0", "198.51.110.255");
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(30));
        int before = bench.published.get().size();
        status(Status.SUSPECT);
        bench.advance(Duration.ofMillis(240));
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(1)); // Iterates until all Services are evaluated.
        assertTrue(
                bench.published.get().size() > before + 100,
                "got " + bench.published.get().size());
    }

    private void status(Status status) {
        bench.gossip.speaker(2, status, bench.now);
        bench.iterate();
    }

    /** Simulates the replies of node-2. */
    private void answer(String interfaceName, ArpPacket packet) {
        String ip = packet.targetIp().toString();
        if (packet.destination().equals(FakeGossip.mac(2))
                && answeredFor.contains(ip)
                && answeredOn.contains(interfaceName)) {
            bench.inbox.offer(new Claim(packet.targetIp(), FakeGossip.mac(2), Claim.Form.REPLY, interfaceName));
        }
    }

    private void claim(String ip, MacAddress mac, Claim.Form form) {
        assertTrue(bench.inbox.offer(new Claim(IpAddress.parse(ip), mac, form, "eth0")));
        bench.iterate();
    }

    private static String rankedLike(String first, String second, int skip) {
        int left = skip;
        for (int i = 1; i < 255; i++) {
            String ip = "198.51.100." + i;
            List<String> order = NodeOrder.of(IpAddress.parse(ip), NODES).nodes();
            if (order.get(0).equals(first) && order.get(1).equals(second) && left-- == 0) {
                return ip;
            }
        }
        throw new AssertionError("no IP in the range has this node order");
    }
}
