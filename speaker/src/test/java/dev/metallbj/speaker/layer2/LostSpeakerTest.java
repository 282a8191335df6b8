package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.layer2.packet.ProofKeys;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.packet.Reach.Side;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.crypto.Mac;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a speaker that gossip declares dead keeps its IPs only by proof frames (behaviour 7.2 and 7.3). */
class LostSpeakerTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final String OURS = rankedLike("node-1", "node-2", 0);
    private static final String THEIRS = rankedLike("node-2", "node-1", 0);
    private static final String THEIRS_TOO = rankedLike("node-2", "node-1", 1);
    private static final String LATER = rankedLike("node-2", "node-1", 2);
    private static final String BEHIND_TWO = rankedLike("node-2", "node-3", 0);

    /** Blocked gossip is reported with the first proof after two seconds. */
    private static final Duration LASTING_PROOF = Duration.ofMillis(2_500);

    private final AnnouncerFixture bench = new AnnouncerFixture();

    private final ReportingPeer second = new ReportingPeer(bench, 2);
    private final ReportingPeer third = new ReportingPeer(bench, 3);

    /** The interfaces on which node-2 responds to proof frames. */
    private Set<String> provesOn = Set.of();

    private byte[] secret = bench.gossip.proofKey();
    private IpAddress senderIp = IpAddress.ofV4(0);
    private int counter;
    private int addressee = ProofFrame.NO_REQUEST;

    /** What node-2 reports about its side. */
    private Reach reach = new Reach(Side.CONNECTED, Set.of());

    /** How far the clock of node-2 is ahead of this node's. */
    private Duration clockLead = Duration.ZERO;

    private final List<ProofFrame.Received> requests = new ArrayList<>();
    private final List<ProofFrame.Received> proofs = new ArrayList<>();

    LostSpeakerTest() {
        bench.carrier = Optional.of(new Carrier("eth0", true, 0));
        bench.cluster.node("node-2", Map.of());
        bench.cluster.node("node-3", Map.of());
        second.announce(THEIRS);
        second.announce(THEIRS_TOO);
        bench.onSend = frame -> respond(bench, frame);
        bench.cluster.service("theirs", THEIRS);
        bench.cluster.service("theirs-too", THEIRS_TOO);
        bench.iterate();
        bench.advance(Duration.ofSeconds(20));
        bench.sent.clear();
    }

    @Test
    void probesASuspectNodeSoThatTakeoverIsImmediate() {
        status(Status.SUSPECT);
        bench.advance(Duration.ofMillis(240));
        assertEquals(3, proofFrames(), "whatever the number of IPs");
        status(Status.DEAD);
        assertTrue(bench.announces(THEIRS));
        assertTrue(bench.announces(THEIRS_TOO));
        assertFalse(bench.events.toString().contains("SplitBrain"), bench.events.toString());
    }

    @Test
    void leavesTheRequestsToTheSuccessorOfASuspectThatWasJustHeard() {
        receiveProof(bench, 3, Set.of("eth0"));
        bench.iterate();
        third.status(Status.SUSPECT);
        bench.advance(Duration.ofMillis(300));
        assertEquals(0, proofFrames());
    }

    @Test
    void postponesEventsAfterSeveralNodesHaveFailed() {
        bench.cluster.node("node-4", Map.of(NodeView.EXCLUDE_LABEL, ""));
        new ReportingPeer(bench, 4).status(Status.ALIVE);
        bench.advance(Duration.ofSeconds(5));
        third.status(Status.DEAD);
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(790));
        assertTrue(bench.announces(THEIRS));
        assertEquals(List.of(), bench.events);
        bench.advance(Duration.ofMillis(20));
        assertTrue(bench.events.toString().contains("nodeAssigned"), bench.events.toString());
    }

    @Test
    void aSuspicionThatIsNoticedLateDoesNotDelayTheTakeover() {
        second.status(Status.SUSPECT);
        bench.now += Duration.ofMillis(40).toNanos();
        bench.iterate();
        bench.now++;
        bench.advance(Duration.ofMillis(100));
        status(Status.DEAD);

        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void probesBeforeTakingOverFromANodeThatWasNotSuspected() {
        status(Status.DEAD);
        assertFalse(bench.announces(THEIRS));
        bench.advance(Duration.ofMillis(139));
        assertFalse(bench.announces(THEIRS));
        bench.advance(Duration.ofMillis(2));
        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void doesNotTakeOverWhileTheDeadNodeReplies() {
        provesOn = Set.of("eth0");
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
        provesOn = Set.of();
        bench.advance(Duration.ofMillis(1_500));
        assertTrue(bench.announces(THEIRS));
        assertTrue(bench.announces(THEIRS_TOO));
    }

    @Test
    void frameWithAnotherKeyProvesNothing() {
        provesOn = Set.of("eth0");
        secret = new byte[] {1};
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(141));
        assertTrue(bench.announces(THEIRS));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 300})
    void repeatedFramesDoNotDelayTheTakeover(int frames) {
        provesOn = Set.of("eth0");
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(90));
        List<ProofFrame.Received> recorded = List.copyOf(proofs.subList(0, frames));
        provesOn = Set.of();

        for (int i = 0; i < 40; i++) {
            bench.inbox.offer(recorded.get(i % frames));
            bench.advance(Duration.ofMillis(200));
            assertTrue(i < 7 || bench.announces(THEIRS), "after frame " + i);
        }
    }

    @Test
    void adoptsTheTimeOfASpeakerWhoseClockIsAhead() {
        clockLead = Duration.ofHours(1);
        provesOn = Set.of("eth0");
        status(Status.DEAD);

        bench.advance(Duration.ofSeconds(5));

        assertFalse(bench.announces(THEIRS));
        long lead = requests.getLast().signed().millis() - bench.wallMillis();
        assertEquals(clockLead.toMillis(), lead);
    }

    @Test
    void respondsToASpeakerWhoseClockIsBehind() {
        ProofFrame request = new ProofFrame(ProofFrame.sender("node-2"), 0, false, ProofFrame.ALL, 0, 0);
        requests.clear();

        bench.inbox.offer(sign(request, 2, 0, "eth0"));
        bench.iterate();

        assertTrue(requests.getFirst().signed().content().responds());
        assertEquals(bench.wallMillis(), requests.getFirst().signed().millis());
    }

    @Test
    void yieldsToASpeakerThatProvesItselfAfterTheTakeover() {
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(THEIRS));
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.REPLY);
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(THEIRS), "a claim is no proof");
        provesOn = Set.of("eth0");
        bench.advance(Duration.ofMillis(1_400));
        assertTrue(bench.announces(THEIRS), "a proof does not show that node-2 announces the IP");
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        assertFalse(bench.announces(THEIRS));
    }

    @Test
    void proofCountsOnlyOnTheInterfaceThatLeadsToTheClients() {
        Link eth0 = AnnouncerFixture.withNetworks(bench.links.all().getFirst(), "198.51.100.0/24");
        bench.links = new Links(List.of(eth0, AnnouncerFixture.link(3, "eth1", "02:00:5e:10:00:03")), Map.of());
        provesOn = Set.of("eth1");
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(500));
        assertTrue(bench.announces(THEIRS, "eth0"));
    }

    @Test
    void handsOverItsIpsWhenItHasLostTheClusterNetwork() {
        loseGossip();
        splitClusterNetwork();
        bench.advance(Duration.ofSeconds(1));
        assertEquals(Side.CONNECTED, ownReach().side());

        bench.advance(Duration.ofSeconds(1));
        assertEquals(Side.CUT_OFF_ALONE, ownReach().side());
        assertTrue(givesProofs());
        assertTrue(bench.announces(OURS), "no other node has taken over yet");

        claim(OURS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        bench.advance(Duration.ofSeconds(30));
        assertFalse(bench.announces(OURS));

        provesOn = Set.of("eth0", "eth1");
        bench.advance(Duration.ofMillis(2_500));
        assertEquals(Side.CONNECTED, ownReach().side());
    }

    @Test
    void announcesWithoutTheClusterNetworkWhatTheOtherSideCannotServe() {
        loseGossip();
        reach = new Reach(Side.CONNECTED, Set.of(slot(OURS), slot(THEIRS)));
        splitClusterNetwork();
        bench.advance(Duration.ofSeconds(7));
        claim(OURS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);

        assertTrue(bench.announces(OURS));
        assertTrue(bench.announces(THEIRS));
        assertFalse(bench.announces(THEIRS_TOO));
    }

    /** The other side may serve it although it reports the slot, which another Service's IP can have too. */
    @Test
    void takesNoIpFromAProvenSpeakerIfItsOwnSideHasNoPod() {
        bench.cluster.services.computeIfPresent(
                "default/theirs", (_, view) -> view.withEndpoints(new Endpoints(true, Set.of("node-2"))));
        bench.serviceChanged("theirs");
        loseGossip();

        third.status(Status.ALIVE);
        splitClusterNetwork();
        reach = new Reach(Side.CUT_OFF_ALONE, Set.of(slot(THEIRS)));
        bench.advance(Duration.ofSeconds(7));

        assertFalse(bench.announces(THEIRS));
        assertTrue(bench.announces(THEIRS_TOO));
    }

    @Test
    void reportsTheIpsWithoutAnEndpointUntilTheirServicesAreDeleted() {
        loseGossip();
        bench.cluster.service("ours", false, OURS);
        bench.serviceChanged("ours");
        bench.advance(Duration.ofSeconds(1));
        assertEquals(Set.of(slot(OURS)), ownReach().unserved());

        bench.cluster.services.remove("default/ours");
        bench.serviceChanged("ours");
        bench.advance(Duration.ofSeconds(1));
        assertEquals(Set.of(), ownReach().unserved());
    }

    @Test
    void announcesAgainWithoutTheClusterNetworkIfNoOtherSpeakerIsLeft() {
        loseGossip();
        splitClusterNetwork();
        bench.advance(Duration.ofSeconds(7));
        claim(OURS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        assertFalse(bench.announces(OURS));

        provesOn = Set.of();
        bench.advance(Duration.ofSeconds(2));

        assertTrue(bench.announces(OURS));
    }

    @Test
    void blockedGossipIsNoSplit() {
        loseGossip();
        bench.advance(Duration.ofMinutes(1));
        assertEquals(Side.CONNECTED, ownReach().side());
    }

    @Test
    void keepsItsIpsInASplitWhileGossipReachesASpeaker() {
        loseGossip();
        third.status(Status.ALIVE);
        splitClusterNetwork();

        bench.advance(Duration.ofMinutes(1));

        claim(OURS, FakeGossip.mac(2), Claim.Form.REPLY);

        assertEquals(Side.CUT_OFF_TOGETHER, ownReach().side());
        assertTrue(givesProofs());
        assertTrue(bench.announces(OURS));
    }

    /** Adds a Service that this node announces, and lets gossip lose both peers. Only node-2 gives proofs. */
    private void loseGossip() {
        Link eth0 = AnnouncerFixture.withNetworks(bench.links.all().getFirst(), "198.51.100.0/24");
        bench.links = new Links(List.of(eth0, AnnouncerFixture.link(3, "eth1", "02:00:5e:10:00:03")), Map.of());
        bench.carrier = Optional.of(new Carrier("eth1", true, 0));
        bench.cluster.service("ours", OURS);
        bench.serviceChanged("ours");
        provesOn = Set.of("eth0", "eth1");
        addressee = ProofFrame.ALL;
        third.status(Status.DEAD);
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(10));
    }

    private void splitClusterNetwork() {
        provesOn = Set.of("eth0");
    }

    private Reach ownReach() {
        return requests.getLast().signed().reach();
    }

    private static int slot(String ip) {
        return Reach.slot(IpAddress.parse(ip));
    }

    private boolean givesProofs() {
        return requests.stream()
                .filter(frame ->
                        frame.source().equals(bench.links.all().getFirst().mac()))
                .toList()
                .getLast()
                .signed()
                .content()
                .responds();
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
        provesOn = Set.of("eth0");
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
        second.announce(BEHIND_TWO);
        provesOn = Set.of("eth0");
        status(Status.DEAD);
        bench.advance(Duration.ofMillis(500));
        third.status(Status.DEAD);
        bench.iterate();
        bench.advance(Duration.ofSeconds(10));
        assertFalse(
                bench.announces(BEHIND_TWO), "node-2 still replies, although node-3 ranked directly above this node");
        provesOn = Set.of();
        bench.advance(Duration.ofMillis(1_500));
        assertTrue(bench.announces(BEHIND_TWO));
    }

    @Test
    void secondFailoverIsNotDelayedByTheFirstDeadNode() {
        bench.cluster.services.clear();
        bench.cluster.service("behind", BEHIND_TWO);
        bench.clusterChanged();
        status(Status.DEAD);
        third.announce(BEHIND_TWO);
        bench.advance(Duration.ofMinutes(5));
        third.status(Status.SUSPECT);
        bench.iterate();
        bench.advance(Duration.ofMillis(240));
        third.status(Status.DEAD);
        bench.iterate();
        assertTrue(bench.announces(BEHIND_TWO));
    }

    @Test
    void reportsBlockedGossipOnlyAfterItHasTriedToJoin() {
        provesOn = Set.of("eth0");
        bench.gossip.phase(Phase.STARTING, bench.now);
        status(Status.DEAD);
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        assertFalse(bench.events.toString().contains("SplitBrainAvoided"), bench.events.toString());

        bench.gossip.phase(Phase.ALONE, bench.now);
        bench.advance(LASTING_PROOF);
        assertTrue(bench.events.toString().contains("SplitBrainAvoided"), bench.events.toString());
    }

    @Test
    void aMainLinkWithoutItsAddressIsNoBlockedGossip() {
        bench.links = new Links(
                List.of(AnnouncerFixture.withNetworks(bench.links.all().getFirst(), "192.0.2.0/24")),
                Map.of(AnnouncerFixture.GOSSIP_ADDRESS, "eth0"));
        IpAddress address = IpAddress.parse("192.0.2.12");
        bench.cluster.nodes.put("node-2", new NodeView("node-2", Map.of(), false, false, List.of(address)));
        provesOn = Set.of("eth0");
        status(Status.DEAD);
        bench.advance(LASTING_PROOF.plusSeconds(1));
        assertFalse(bench.events.toString().contains("SplitBrainAvoided"), bench.events.toString());

        senderIp = address;
        bench.advance(LASTING_PROOF);
        assertTrue(bench.events.toString().contains("SplitBrainAvoided"), bench.events.toString());
    }

    @Test
    void stopsProbingWhenTheNodeRejoins() {
        provesOn = Set.of("eth0");
        status(Status.DEAD);
        bench.advance(LASTING_PROOF);
        status(Status.ALIVE);
        bench.advance(Duration.ofSeconds(1));
        bench.sent.clear();
        bench.advance(Duration.ofSeconds(5));
        assertEquals(List.of(), bench.sent);
        status(Status.DEAD);
        bench.advance(LASTING_PROOF);
        assertEquals(
                2,
                bench.events.stream()
                        .filter(e -> e.contains("SplitBrainAvoided"))
                        .count(),
                "once for each outage");
    }

    @Test
    void takesAWithdrawnIpOnlyIfItsLiveOwnerListsNoInterface() {
        second.withdraw(THEIRS);
        bench.advance(Duration.ofSeconds(10));
        assertFalse(bench.announces(THEIRS));

        var truncated = new MemberMeta(RuleNegotiation.NEWEST, RuleNegotiation.NEWEST, false, List.of(), true);
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.of(truncated), bench.now, bench.now));
        bench.advance(Duration.ofSeconds(3));
        assertTrue(bench.announces(THEIRS));
    }

    @Test
    void doesNotProbeANodeThatLeft() {
        status(Status.LEFT);
        assertTrue(bench.announces(THEIRS));
        bench.advance(Duration.ofMillis(200));
        assertEquals(0, proofFrames());
    }

    @Test
    void doesNotProbeAMetalLbSpeaker() {
        bench.gossip.peer("node-2", new Peer(Status.DEAD, Optional.empty(), bench.now, bench.now));
        bench.advance(Duration.ofMillis(1));
        assertTrue(bench.announces(THEIRS));
        assertEquals(0, proofFrames());
    }

    @Test
    void asksForAProofAgainAfterRejoining() {
        status(Status.DEAD);
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(THEIRS));
        bench.gossip.phase(Phase.STARTING, bench.now);
        bench.advance(Duration.ofSeconds(1));
        provesOn = Set.of("eth0");
        bench.gossip.phase(Phase.ALONE, bench.now);
        bench.advance(Duration.ofSeconds(5));
        claim(THEIRS, FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        assertFalse(bench.announces(THEIRS), "node-2 is probed again");
    }

    @Test
    void speakerThatGossipHasNeverReachedKeepsItsIpsWhileItResponds() {
        AnnouncerFixture alone = new AnnouncerFixture();
        alone.cluster.node("node-2", Map.of());
        alone.cluster.service("theirs", THEIRS);
        alone.cluster.pods = List.of(new SpeakerPod("node-2", List.of(IpAddress.parse("192.0.2.12")), ""));
        alone.gossip.phase(Phase.ALONE, 0);
        alone.onSend = frame -> respond(alone, frame);
        provesOn = Set.of("eth0");
        alone.advance(Duration.ofSeconds(20));
        assertEquals(List.of(), alone.moves);
        provesOn = Set.of();
        alone.advance(Duration.ofMillis(1_500));
        assertTrue(alone.announces(THEIRS));
    }

    @Test
    void takesOverAThousandIpsImmediately() {
        for (int i = 0; i < 1_000; i++) {
            String ip = "198.51." + (101 + i / 250) + "." + i % 250;
            bench.cluster.service("many-" + i, ip);
            String winner = NodeOrder.of(IpAddress.parse(ip), NODES).nodes().getFirst();
            Optional.ofNullable(Map.of("node-2", second, "node-3", third).get(winner))
                    .ifPresent(peer -> peer.announce(ip));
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
        second.status(status);
        bench.iterate();
        // A response at the very time of the request would not count as one.
        bench.now++;
    }

    private long proofFrames() {
        return bench.sent.stream()
                .filter(packet -> packet.targetIp().equals(LivenessProbe.TARGET))
                .count();
    }

    /** Simulates the responses of node-2 to a proof frame. */
    private void respond(AnnouncerFixture asking, byte[] frame) {
        ProofFrame.read(frame, frame.length, "eth0").ifPresent(request -> {
            requests.add(request);
            receiveProof(asking, 2, provesOn);
        });
    }

    private void receiveProof(AnnouncerFixture receiver, int sender, Set<String> interfaces) {
        int number = counter++ & 0xff;
        ProofFrame proof = new ProofFrame(ProofFrame.sender("node-" + sender), number, true, addressee, 0, 0);
        for (String name : interfaces) {
            ProofFrame.Received frame = sign(proof, sender, receiver.wallMillis() + clockLead.toMillis(), name);
            proofs.add(frame);
            receiver.inbox.offer(frame);
        }
    }

    private ProofFrame.Received sign(ProofFrame proof, int sender, long millis, String interfaceName) {
        String node = "node-" + sender;
        Mac key = ProofKeys.of(secret);
        return new ProofFrame.Received(
                proof.sign(node, millis, reach, key), FakeGossip.mac(sender), senderIp, interfaceName);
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
