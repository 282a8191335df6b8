package dev.metallbj.speaker.layer2.probe;

import static dev.metallbj.speaker.layer2.AnnouncerFixture.link;
import static dev.metallbj.speaker.layer2.AnnouncerFixture.withNetworks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.Interfaces;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ProofFrame;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.probe.MainLink.Origin;
import dev.metallbj.speaker.layer2.probe.MainLinkMonitor.State;
import dev.metallbj.speaker.layer2.probe.MainLinkMonitor.Transition;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the conditions that the simulator's layouts do not have. */
class MainLinkMonitorTest {
    private static final String PEER = "node-2";
    private static final String PEER_IPV4 = "192.0.2.12";
    private static final String PEER_IPV6 = "2001:db8::12";
    private static final String NO_IP = "0.0.0.0";
    private static final MacAddress MAIN = MacAddress.parse("02:00:5e:20:00:02");
    private static final MacAddress SECOND = MacAddress.parse("02:00:5e:20:00:03");
    private static final Link ETH0 =
            withNetworks(link(2, "eth0", "02:00:5e:10:00:02"), "192.0.2.0/24", "2001:db8::/64");
    private static final Link ETH1 = withNetworks(link(3, "eth1", "02:00:5e:10:00:03"), "203.0.113.0/24");
    private static final long SECOND_LATER = Duration.ofSeconds(1).toNanos();

    private String peerAddress = PEER_IPV4;
    private GroupSnapshot.Status peerStatus = GroupSnapshot.Status.DEAD;
    private final Segments segments =
            new Segments("node-1", node -> List.of(IpAddress.parse(node.equals(PEER) ? peerAddress : "192.0.2.11")));
    private final MainLinkMonitor monitor =
            new MainLinkMonitor("node-1", segments, new InterfaceMonitor("node-1", segments, (_, _) -> {}));

    @Test
    void theSendersAddressDistinguishesInterfacesThatShareAMacAddress() {
        follow(remote("eth0", MAIN, PEER_IPV4), remote("vlan20", MAIN, "fe80::2"));

        assertEquals(Origin.MAIN_LINK, origin(MAIN, PEER_IPV4));
        assertEquals(Origin.UNKNOWN, origin(MAIN, NO_IP));
    }

    @Test
    void withoutMetadataTheSendersAddressDecides() {
        follow();

        assertEquals(Origin.MAIN_LINK, origin(MAIN, PEER_IPV4));
        assertEquals(Origin.SECOND_PORT, origin(SECOND, NO_IP));
    }

    @Test
    void aMainLinkThatGetsAnotherAddressIsNoSecondPort() {
        follow(remote("eth0", MAIN, PEER_IPV4));
        assertEquals(Origin.MAIN_LINK, origin(MAIN, "192.0.2.77"));

        follow(remote("eth0", MAIN, PEER_IPV4), remote("vlan20", MAIN, "fe80::2"));
        assertEquals(Origin.UNKNOWN, origin(MAIN, "192.0.2.77"));
    }

    @Test
    void withoutIpv4OnlyAUniqueMacAddressDoes() {
        peerAddress = PEER_IPV6;
        follow(remote("eth0", MAIN, PEER_IPV6), remote("eth1", SECOND, "fe80::3"));
        assertEquals(Origin.MAIN_LINK, origin(MAIN, NO_IP));
        assertEquals(Origin.SECOND_PORT, origin(SECOND, NO_IP));
        assertEquals(Origin.UNKNOWN, origin(MacAddress.parse("02:00:5e:20:00:04"), NO_IP));

        follow(remote("eth0", MAIN, PEER_IPV6), remote("vlan20", MAIN, "fe80::2"));
        assertEquals(Origin.UNKNOWN, origin(MAIN, NO_IP));
    }

    @Test
    void aSpeakerThatExcludesItsMainLinkIsProvenByAnyPort() {
        follow(remote("eth1", SECOND, "192.0.2.112"));

        assertEquals(Origin.UNKNOWN, origin(SECOND, "192.0.2.112"));
    }

    @Test
    void withoutTheMainLinkInTheMetadataOnlyAPortInItsSubnetIsInDoubt() {
        follow(inSubnet("eth1", SECOND, "203.0.113.12"), inSubnet("eth2", MAIN, "192.0.2.112"));

        assertEquals(Origin.SECOND_PORT, origin(SECOND, "203.0.113.12"));
        assertEquals(Origin.UNKNOWN, origin(MAIN, "192.0.2.112"));
    }

    @Test
    void aFailedNodeGivesProofsOnlyOnPortsOutsideTheMainLinksSubnet() {
        follow();
        assertFalse(monitor.withholdsProofs("eth0"));

        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 0);
        conclude(true, SECOND_LATER);

        assertTrue(monitor.withholdsProofs("eth0"));
        assertFalse(monitor.withholdsProofs("eth1"));
    }

    @Test
    void aMissedNodeThatIsNotReadyCastsNoDoubtOnTheMainLink() {
        follow();
        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 0);

        monitor.conclude(() -> false, _ -> true, SECOND_LATER);
        assertEquals(State.DOUBTFUL, monitor.state());
        monitor.conclude(() -> false, _ -> false, SECOND_LATER);
        assertEquals(State.WORKING, monitor.state());
    }

    @Test
    void aNodeInAnotherSubnetIsProvenByAnyPort() {
        peerAddress = "198.51.100.12";
        follow(remote("eth0", MAIN, peerAddress), remote("eth1", SECOND, "192.0.2.112"));

        assertEquals(Origin.UNKNOWN, origin(SECOND, "192.0.2.112"));
    }

    @Test
    void aMissedBroadcastIsNoFailureWhileGossipWorks() {
        peerStatus = GroupSnapshot.Status.ALIVE;
        follow();
        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 0);

        assertEquals(Optional.empty(), conclude(false, SECOND_LATER));
        assertEquals(Optional.empty(), conclude(true, 2 * SECOND_LATER));
    }

    @Test
    void aFailureLastsUntilTheMainLinkReceivesAFrame() {
        follow();
        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 0);
        conclude(true, 0);
        assertFalse(monitor.hasFailed());
        assertEquals(Optional.of(Transition.FAILURE), conclude(true, monitor.nextDue(0)));
        assertTrue(monitor.hasFailed());

        monitor.received(frame(MAIN, PEER_IPV4, "eth0"), PEER, Origin.MAIN_LINK, SECOND_LATER);
        assertEquals(Optional.of(Transition.RECOVERY), conclude(true, SECOND_LATER));
        assertFalse(monitor.hasFailed());
    }

    @Test
    void aFailureEndsWhenNoOtherSpeakerIsHeardAnyMore() {
        follow();
        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 0);
        assertEquals(Optional.of(Transition.FAILURE), conclude(true, monitor.nextDue(0)));
        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 2 * SECOND_LATER);

        assertEquals(Optional.empty(), conclude(true, 4 * SECOND_LATER));
        assertEquals(Optional.of(Transition.RECOVERY), conclude(true, monitor.nextDue(4 * SECOND_LATER)));
        assertFalse(monitor.hasFailed());
    }

    @Test
    void eachStateYieldsMoreServices() {
        follow();
        assertEquals(List.of(), yielded());

        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 0);
        assertEquals(Optional.of(Transition.OTHER), conclude(false, 0));
        assertEquals(State.DOUBTFUL, monitor.state());
        assertEquals(List.of("not held"), yielded());

        assertEquals(Optional.of(Transition.FAILURE), conclude(true, SECOND_LATER));
        assertEquals(State.AWAITING_TAKEOVER, monitor.state());
        assertEquals(List.of("not held", "claimed"), yielded());

        monitor.received(frame(MAIN, PEER_IPV4, "eth1"), PEER, Origin.MAIN_LINK, 15 * SECOND_LATER);
        assertEquals(Optional.empty(), conclude(true, 16 * SECOND_LATER - 1));
        assertEquals(Optional.of(Transition.OTHER), conclude(true, 16 * SECOND_LATER));
        assertEquals(State.FAILED, monitor.state());
        assertEquals(List.of("not held", "claimed", "held"), yielded());
    }

    /** Returns the kinds of Services that the speaker leaves to other nodes. */
    private List<String> yielded() {
        record Service(String kind, boolean needsMainLink, boolean isHeld, long claimedAt, boolean hasOtherCandidate) {}
        return Stream.of(
                        new Service("not held", true, false, LostSpeaker.LONG_AGO, true),
                        new Service("claimed", true, true, 0, false),
                        new Service("held", true, true, -2 * SECOND_LATER, true),
                        new Service("only candidate", true, false, LostSpeaker.LONG_AGO, false),
                        new Service("other network", false, false, 0, true))
                .filter(each ->
                        monitor.yields(each::needsMainLink, each.isHeld(), each.claimedAt(), each::hasOtherCandidate))
                .map(Service::kind)
                .toList();
    }

    @Test
    void theMainLinkCarriesItsSubnetAndRoutedPoolsUnlessOnlyAnotherNetworkIsNamed() {
        follow();

        assertTrue(carries("192.0.2.77", Interfaces.ALL));
        assertTrue(carries("198.51.100.77", Interfaces.ALL));
        assertFalse(carries("203.0.113.77", Interfaces.ALL));
        assertFalse(carries("192.0.2.77", new Interfaces.Named(Set.of("eth1"))));
    }

    private Optional<Transition> conclude(boolean mayBeCutOff, long now) {
        return monitor.conclude(() -> mayBeCutOff, _ -> true, now);
    }

    private boolean carries(String ip, Interfaces allowed) {
        return monitor.link().carries(List.of(IpAddress.parse(ip)), allowed);
    }

    private Origin origin(MacAddress source, String senderIp) {
        return monitor.link().origin(frame(source, senderIp, "eth0"), PEER);
    }

    private static ProofFrame.Received frame(MacAddress source, String senderIp, String interfaceName) {
        var content = new ProofFrame(ProofFrame.sender(PEER), 0, true, ProofFrame.LOST, 0, 0);
        var signed = new ProofFrame.Signed(content, 0, new Reach(Reach.Side.CONNECTED, Set.of()), 0);
        return new ProofFrame.Received(signed, source, IpAddress.parse(senderIp), interfaceName);
    }

    private void follow(MemberMeta.Interface... remote) {
        int rules = RuleNegotiation.NEWEST;
        var meta = new MemberMeta(rules, rules, false, List.of(remote), false);
        var peer = new GroupSnapshot.Peer(peerStatus, Optional.of(meta), 0, 0);
        Links links = new Links(List.of(ETH0, ETH1), Map.of(IpAddress.parse("192.0.2.11"), "eth0"));
        segments.follow(
                new GroupSnapshot(GroupSnapshot.Phase.JOINED, 0, Map.of(PEER, peer), 0, 0),
                new OpenInterfaces(Map.of(IpFamily.IPV4, links.all())),
                links,
                Gateways.NONE);
        monitor.link().follow("eth0", links);
    }

    private static MemberMeta.Interface inSubnet(String name, MacAddress mac, String address) {
        IpAddress ip = IpAddress.parse(address);
        var reach = new MemberMeta.Reach(Set.of(IpFamily.IPV4), List.of(NetworkDigest.containing(ip, 24)));
        return new MemberMeta.Interface(name, mac, Optional.of(reach), Optional.of(ip), false);
    }

    private static MemberMeta.Interface remote(String name, MacAddress mac, String address) {
        return new MemberMeta.Interface(name, mac, Optional.empty(), Optional.of(IpAddress.parse(address)), false);
    }
}
