package dev.metallbj.speaker.layer2.probe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.election.RuleNegotiation;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.AnnouncerFixture;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the interface check of node-3 in virtual time (behaviour 7.6). Node N has the address 192.0.2.N. */
final class InterfaceMonitorTest {
    private static final String ETH0 = "eth0";
    private static final IpAddress GATEWAY = ip(254);
    private static final long TICK = Duration.ofMillis(5).toNanos();

    /** A dead uplink must fail over within 3 s, which includes the time for gossip and the successor's check. */
    private static final Duration DETECTION_LIMIT = Duration.ofMillis(2_600);

    private static final Duration LONG_PERIOD = Duration.ofSeconds(15);

    private final Segments segments = new Segments("node-3", _ -> List.of());
    private final List<List<String>> reports = new ArrayList<>();
    private final InterfaceMonitor monitor = new InterfaceMonitor("node-3", segments, (_, hosts) -> reports.add(hosts));
    private final FrameBudget budget = new FrameBudget();
    private final Map<String, Peer> peers = new HashMap<>();
    private final List<ProbeRequest> sent = new ArrayList<>();
    private Predicate<ProbeRequest> replies = _ -> true;
    private String gossipInterface = "eth1";
    private long now;

    @Test
    void checksTheGatewayAndTheNextThreeNodesFromItsOwnAddress() {
        learn(1, 2, 4, 5);
        sent.clear();

        run(LONG_PERIOD);

        assertEquals(
                Set.of(GATEWAY, ip(4), ip(5), ip(1)),
                sent.stream().map(request -> request.target().ip()).collect(Collectors.toSet()));
        assertEquals(LONG_PERIOD.toMillis() / 600, sent.size());
        sent.forEach(request -> assertTrue(request.to().isPresent() && !request.isAddressProbe(), request::toString));
    }

    @Test
    void aNodeThatRepliesToUnicastRequestsGetsNoBroadcast() {
        learn(1, 2);

        assertEquals(
                List.of(GATEWAY),
                sent.stream()
                        .filter(request -> request.to().isEmpty())
                        .map(request -> request.target().ip())
                        .toList());
    }

    @Test
    void reportsAFailureOnceAndEndsItAtTheFirstReply() {
        learn(1, 2);

        replies = _ -> false;
        run(DETECTION_LIMIT);
        assertEquals(Set.of(ETH0), monitor.failed());
        run(LONG_PERIOD);
        assertEquals(List.of(List.of("the gateway", "node-1", "node-2")), reports);

        replies = _ -> true;
        run(Duration.ofMillis(500));
        assertEquals(Set.of(), monitor.failed());
        assertEquals(List.of(), reports.getLast());
        assertTrue(monitor.takeRecovered());
        assertFalse(monitor.takeRecovered());
    }

    @Test
    void checksTheGossipInterfaceRarelyButStillDetectsItsFailure() {
        gossipInterface = ETH0;
        learn(1, 2);
        sent.clear();
        run(LONG_PERIOD);
        assertEquals(LONG_PERIOD.toSeconds() / 5, sent.size());

        replies = _ -> false;
        run(Duration.ofSeconds(7));
        assertEquals(Set.of(ETH0), monitor.failed());
    }

    @Test
    void aShortOutageIsNoFailure() {
        learn(1, 2);

        replies = _ -> false;
        run(Duration.ofSeconds(1));
        replies = _ -> true;

        assertNoFailure();
    }

    @Test
    void oneReplyingHostIsEnough() {
        learn(1, 2, 4);
        for (IpAddress host : List.of(GATEWAY, ip(1), ip(2), ip(4))) {
            replies = request -> request.target().ip().equals(host);
            assertNoFailure();
        }
    }

    @Test
    void aNetworkThatStartsToDropUnicastOrBroadcastRequestsIsNoFailure() {
        learn(1, 2);
        replies = request -> request.to().isEmpty();
        assertNoFailure();

        replies = _ -> false;
        run(Duration.ofSeconds(1));
        replies = request -> request.to().isPresent();
        assertNoFailure();
    }

    @Test
    void silenceMeansNothingIfNoNodeHasEverReplied() {
        replies = request -> request.target().ip().equals(GATEWAY);
        learn(1, 2);
        replies = _ -> false;

        assertNoFailure();
    }

    @Test
    void aReplyOnAnotherInterfaceOrFromAnotherHostDoesNotEndAFailure() {
        learn(1);
        replies = _ -> false;
        run(DETECTION_LIMIT);

        monitor.replied(new Claim(ip(1), mac(ip(1)), Claim.Form.REPLY, "eth1"), now);
        monitor.replied(new Claim(ip(99), mac(ip(99)), Claim.Form.REPLY, ETH0), now);

        assertEquals(Set.of(ETH0), monitor.failed());
    }

    @Test
    void aFailureEndsWhenTheInterfaceIsNoLongerChecked() {
        learn(1);
        replies = _ -> false;
        run(DETECTION_LIMIT);

        monitor.follow(Set.of(), gossipInterface, Map.of(), now);

        assertEquals(List.of(List.of("the gateway", "node-1"), List.of()), reports);
        assertEquals(Long.MAX_VALUE, monitor.nextDue());
    }

    @Test
    void anotherNodesFailureNeedsAFreshReplyBeforeTheInterfaceIsSound() {
        learn(1, 2);
        replies = _ -> false;
        setPeer(1, true);
        run(Duration.ofMillis(300));
        assertFalse(monitor.isSound(ETH0));

        replies = _ -> true;
        run(Duration.ofMillis(300));
        assertTrue(monitor.isSound(ETH0));
    }

    /** After a switch outage, the first node to recover must not take the IPs of the others. */
    @Test
    void anInterfaceThatHasJustRecoveredIsNotSound() {
        learn(1, 2);
        replies = _ -> false;
        run(DETECTION_LIMIT);
        setPeer(1, true);

        replies = _ -> true;
        run(Duration.ofSeconds(2));
        assertFalse(monitor.isSound(ETH0));
        run(Duration.ofSeconds(2));
        assertTrue(monitor.isSound(ETH0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void remembersTheHostsOfAnInterfaceUntilItIsDeleted(boolean isDeleted) {
        learn(1, 2);
        Links links =
                new Links(List.of(AnnouncerFixture.link(2, ETH0, mac(ip(3)).toString())), Map.of());

        monitor.follow(Set.of(), gossipInterface, Map.of(), now);
        monitor.retainInterfaces(isDeleted ? Links.NONE : links);
        monitor.follow(Set.of(ETH0), gossipInterface, Map.of(ETH0, GATEWAY), now);

        assertEquals(!isDeleted, monitor.checkGateways(now));
    }

    @Test
    void aKnownGatewayCanBeCheckedAtOnce() {
        setPeer(1, false);
        assertFalse(monitor.checkGateways(now));
        run(LONG_PERIOD);

        long requestedAt = now;
        assertTrue(monitor.checkGateways(now));
        run(Duration.ofNanos(TICK));
        assertEquals(requestedAt, monitor.gatewayRepliedAt());
    }

    private void assertNoFailure() {
        run(LONG_PERIOD);
        assertEquals(List.of(), reports);
    }

    private void learn(int... nodes) {
        for (int node : nodes) {
            setPeer(node, false);
        }
        run(LONG_PERIOD);
    }

    private void setPeer(int number, boolean hasFailed) {
        var reach = new MemberMeta.Reach(Set.of(IpFamily.IPV4), List.of(NetworkDigest.containing(ip(0), 24)));
        var remote =
                new MemberMeta.Interface(ETH0, mac(ip(number)), Optional.of(reach), Optional.of(ip(number)), hasFailed);
        int rules = RuleNegotiation.NEWEST;
        MemberMeta meta = new MemberMeta(rules, rules, false, List.of(remote), false);
        peers.put("node-" + number, new Peer(Status.ALIVE, Optional.of(meta), 0, 0));
        Link link = AnnouncerFixture.withNetworks(
                AnnouncerFixture.link(2, ETH0, mac(ip(3)).toString()), "192.0.2.0/24");
        segments.follow(
                new GroupSnapshot(GroupSnapshot.Phase.JOINED, 0, peers, 0, 0),
                new OpenInterfaces(Map.of(IpFamily.IPV4, List.of(link))),
                new Links(List.of(link), Map.of(ip(3), ETH0)),
                Gateways.NONE);
        monitor.follow(Set.of(ETH0), gossipInterface, Map.of(ETH0, GATEWAY), now);
    }

    private void run(Duration period) {
        for (long end = now + period.toNanos(); now < end; now += TICK) {
            List<ProbeRequest> requests = new ArrayList<>();
            monitor.conclude(now);
            monitor.collect(budget, now, requests::add);
            sent.addAll(requests);
            requests.stream()
                    .filter(replies)
                    .map(request -> request.target().ip())
                    .forEach(host -> monitor.replied(new Claim(host, mac(host), Claim.Form.REPLY, ETH0), now));
        }
    }

    private static IpAddress ip(int number) {
        return IpAddress.parse("192.0.2." + number);
    }

    private static MacAddress mac(IpAddress host) {
        return new MacAddress(0x0200_0000_0000L | Integer.toUnsignedLong(host.v4Bits()));
    }
}
