package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeOrder;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.report.Move;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Carrier;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that IPs move between speakers make-before-break, and never have two owners for long (behaviour 6 and 7). */
class HandoverTest {
    private static final List<String> NODES = List.of("node-1", "node-2", "node-3");
    private static final Claim.Form GRATUITOUS = Claim.Form.GRATUITOUS_REPLY;

    /** OURS ranks the nodes as node-1, node-2, node-3. THEIRS ranks them as node-2, node-1, node-3. */
    private static final String OURS = rankedLike("node-1", "node-2");

    private static final String THEIRS = rankedLike("node-2", "node-1");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    HandoverTest() {
        bench.cluster.node("node-2", Map.of());
        bench.cluster.node("node-3", Map.of());
        bench.peer(2).announce(THEIRS);
        bench.peer(3);
        bench.cluster.service("ours", OURS);
        bench.cluster.service("theirs", THEIRS);
        bench.advance(Duration.ofSeconds(20));
        bench.sent.clear();
        assertTrue(bench.announces(OURS));
        assertFalse(bench.announces(THEIRS));
    }

    @Test
    void takesOverFromADeadNodeAndReportsTheFailover() {
        assertEquals(Set.of("node-2"), bench.gossip.successions);
        bench.advance(Duration.ofSeconds(20));
        long heardAt = bench.now - 172_000_000;
        bench.peer(2).status(Status.SUSPECT, heardAt);
        bench.advance(Duration.ofMillis(240));
        bench.peer(2).status(Status.DEAD, heardAt);
        bench.iterate();
        assertTrue(bench.announces(THEIRS));
        assertEquals(
                "Normal default/theirs nodeAssigned: announcing from node \"node-1\" with protocol \"layer2\"",
                bench.events.getLast());
        assertEquals(
                new Move(Optional.of("node-2"), Move.Cause.FAILOVER, Optional.of(Duration.ofMillis(412))),
                bench.moves.getLast());
        assertEquals(Set.of(), bench.gossip.successions);
        assertTrue(bench.scrape().contains("metallb_layer2_failover_duration_seconds_sum 0.412\n"), bench.scrape());
        assertTrue(bench.scrape().contains("metallb_layer2_failover_duration_seconds_bucket{le=\"0.5\"} 1\n"));
    }

    @Test
    void resumingAfterLinkLossIsNotReportedAsAFailover() {
        AnnouncerFixture alone = new AnnouncerFixture();
        alone.cluster.service("web", OURS);
        alone.iterate();
        alone.advance(Duration.ofSeconds(1));
        Links before = alone.links;
        alone.links = Links.NONE;
        alone.iterate();
        assertFalse(alone.announces(OURS));
        alone.links = before;
        alone.iterate();
        assertTrue(alone.announces(OURS));
        assertEquals(
                List.of(Move.Cause.START, Move.Cause.RULES),
                alone.moves.stream().map(Move::cause).toList());
    }

    @Test
    void takesOverFromANodeThatLeftWithoutCountingAFailover() {
        bench.peer(2).status(Status.LEFT);
        bench.iterate();
        assertTrue(bench.announces(THEIRS));
        assertEquals(
                new Move(Optional.of("node-2"), Move.Cause.DRAIN, Optional.of(Duration.ZERO)), bench.moves.getLast());
        assertTrue(bench.scrape().contains("metallb_layer2_failover_duration_seconds_count 0\n"));
    }

    @Test
    void keepsReplyingUntilTheNewOwnerConfirms() {
        ReportingPeer successor = bench.peer(2);
        loseOurs();
        bench.advance(Duration.ofMillis(1_500));
        assertTrue(bench.announces(OURS), "make before break");
        assertEquals(List.of(), bench.sent, "a releasing node replies but sends no claims");
        successor.announce(OURS);
        bench.iterate();
        assertFalse(bench.announces(OURS));
    }

    @Test
    void releasesImmediatelyIfTheNewOwnerAlreadyHoldsTheIp() {
        bench.peer(2).announce(OURS);
        bench.advance(Duration.ofMillis(20));
        assertTrue(bench.announces(OURS), "node-1 still ranks first");
        loseOurs();
        assertFalse(bench.announces(OURS));
    }

    @Test
    void noFrameEndsTheHandover() {
        loseOurs();
        for (Claim.Form form : Claim.Form.values()) {
            claim(OURS, MacAddress.parse("02:00:5e:99:99:99"), form);
            claim(OURS, FakeGossip.mac(2), form);
        }
        assertTrue(bench.announces(OURS));
    }

    @Test
    void claimsTheIpAgainIfTheSuccessorDoesNotTakeOver() {
        loseOurs();
        bench.advance(Duration.ofSeconds(30));
        assertTrue(bench.announces(OURS));
        assertFalse(bench.sent.isEmpty());
    }

    @Test
    void handoverEndsIfDirectMessagesDoNotReachTheSuccessor() {
        bench.peer(2).responds = false;
        loseOurs();
        bench.advance(Duration.ofMillis(2_500));
        assertFalse(bench.announces(OURS));
    }

    @Test
    void handoverEndsInTimeIfTheSuccessorRespondsOnlyOverTcpAndIsOftenSuspect() {
        ReportingPeer successor = bench.peer(2);
        successor.responds = false;
        loseOurs();

        for (int i = 0; i < 8; i++) {
            assertTrue(bench.announces(OURS));
            successor.status(i % 2 == 0 ? Status.SUSPECT : Status.ALIVE);
            successor.responds = false;
            bench.advance(Duration.ofMillis(260));
        }

        assertFalse(bench.announces(OURS));
    }

    @Test
    void handoverToAMetalLbSpeakerTakes150Milliseconds() {
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.iterate();
        loseOurs();
        bench.sent.clear();
        bench.advance(Duration.ofMillis(140));
        assertTrue(bench.announces(OURS));
        bench.advance(Duration.ofMillis(20));
        assertFalse(bench.announces(OURS));
        assertEquals(List.of(), bench.sent, "a releasing node sends no claims");
    }

    @Test
    void handoverEndsWhenTheServiceLosesItsEndpoints() {
        loseOurs();
        bench.cluster.service("ours", false, OURS);
        bench.serviceChanged("ours");
        assertFalse(bench.announces(OURS));
    }

    @Test
    void keepsTheIpIfReelectedDuringTheHandover() {
        loseOurs();
        bench.cluster.node("node-1", Map.of());
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(5));
        assertTrue(bench.announces(OURS));
    }

    /** Clients may have cached the other speaker's MAC address. */
    @Test
    void claimsTheIpAgainAfterAWeakerHolderWithdraws() {
        ReportingPeer other = bench.peer(2);
        other.announce(OURS);
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(OURS));
        bench.sent.clear();
        other.withdraw(OURS);
        bench.advance(Duration.ofSeconds(10));
        assertEquals(8, bench.sent.size(), "four rounds of both forms");
    }

    @Test
    void handsOverItsIpsOnShutdown() {
        ReportingPeer successor = bench.peer(2);
        bench.announcer.leave(false);
        bench.iterate();
        assertTrue(bench.gossip.metadata.orElseThrow().takeovers().isLeaving());
        assertFalse(bench.gossip.left, "the confirmation arrives through gossip");
        assertTrue(bench.announces(OURS));
        assertFalse(bench.announcer.isDone());
        successor.announce(OURS);
        bench.iterate();
        assertTrue(bench.announcer.isDone());
    }

    @Test
    void shutdownBesideAMetalLbSpeakerTakes150Milliseconds() {
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.iterate();
        bench.announcer.leave(false);
        bench.advance(Duration.ofMillis(140));
        assertTrue(bench.gossip.left, "MetalLB takes over only from a member that has left");
        assertFalse(bench.announcer.isDone());
        bench.advance(Duration.ofMillis(20));
        assertTrue(bench.announcer.isDone());
    }

    @Test
    void shutdownDoesNotWaitWithoutLivePeers() {
        bench.peer(2).status(Status.DEAD);
        bench.peer(3).status(Status.DEAD);
        bench.iterate();
        bench.announcer.leave(false);
        bench.iterate();
        assertTrue(bench.announcer.isDone());
    }

    /** With outdated metadata, the stand-in for this node would take over its IPs. */
    @Test
    void firstGossipMetadataReflectsTheSyncedCaches() {
        AnnouncerFixture starting = new AnnouncerFixture();
        starting.gossip.phase(Phase.STARTING, 0);
        starting.cluster.synced = false;
        starting.cluster.ready = false;
        starting.iterate();

        starting.cluster.synced = true;
        starting.cluster.ready = true;
        starting.iterate();

        MemberMeta first = starting.gossip.initialMetadata.orElseThrow();
        assertFalse(first.starting());
        assertEquals(first.newestRules(), first.rulesInUse());
    }

    @Test
    void announcesNothingBeforeJoiningGossip() {
        AnnouncerFixture starting = new AnnouncerFixture();
        starting.gossip.phase(Phase.STARTING, 0);
        starting.cluster.service("ours", OURS);
        starting.cluster.synced = false;
        starting.iterate();
        assertFalse(starting.gossip.opened, "gossip starts after the caches are synced");
        starting.cluster.synced = true;
        starting.advance(Duration.ofSeconds(5));
        assertTrue(starting.gossip.opened);
        assertFalse(starting.announces(OURS));
        assertFalse(starting.announcer.unreadyReason().isEmpty());
        starting.gossip.phase(Phase.ALONE, starting.now);
        starting.iterate();
        assertTrue(starting.announces(OURS));
        assertTrue(starting.gossip.metadata.orElseThrow().announcedAlone());
        assertEquals("", starting.announcer.unreadyReason());
    }

    @Test
    void anAddressThatMovesToAnotherInterfaceIsNoCarrierLoss() {
        bench.carrier = Optional.of(new Carrier("eth1", true, 2));
        bench.advance(Duration.ofMillis(100));
        bench.carrier = Optional.of(new Carrier("eth0", true, 1));
        bench.advance(Duration.ofMillis(100));
        assertTrue(bench.announces(OURS));
        assertEquals(0, bench.gossip.rejoins);
    }

    @Test
    void aBridgeThatComesUpWhileItsPortIsBeingClosedKeepsTheIp() {
        bench.links = new Links(List.of(), Map.of());
        bench.onFollow =
                () -> bench.links = new Links(List.of(AnnouncerFixture.link(3, "br0", "02:00:5e:10:00:02")), Map.of());
        bench.iterate();
        assertTrue(bench.announces(OURS, "br0"));
    }

    @Test
    void carrierLossStopsAnnouncementsUntilTheSpeakerRejoins() {
        bench.carrier = Optional.of(new Carrier("eth0", true, 2));
        bench.advance(Duration.ofMillis(100));
        assertTrue(bench.announces(OURS));
        bench.carrier = Optional.of(new Carrier("eth0", true, 4)); // The link flapped between two polls.
        bench.advance(Duration.ofMillis(100));
        assertFalse(bench.announces(OURS, "eth0"));
        assertTrue(bench.announces(OURS), "the IP is held during the grace period");
        assertEquals(1, bench.gossip.rejoins);
        bench.gossip.phase(Phase.STARTING, bench.now);
        bench.advance(Duration.ofSeconds(1));
        assertFalse(bench.announces(OURS));
        bench.gossip.phase(Phase.JOINED, bench.now);
        bench.iterate();
        assertTrue(bench.announces(OURS));
    }

    @Test
    void anInterfaceInItsGracePeriodDoesNotCountAsListening() {
        bench.carrier = Optional.of(new Carrier("eth0", true, 2));
        bench.advance(Duration.ofMillis(100));
        bench.carrier = Optional.of(new Carrier("eth0", false, 3));
        bench.advance(Duration.ofMillis(100));
        bench.canOpenInterfaces = false;
        bench.iterate();

        assertTrue(bench.announces(OURS));
        assertEquals("interfaces not yet listening for ARP: 1", bench.announcer.unreadyReason());
    }

    @Test
    void confirmsMembershipAfterAPauseBeforeReplying() {
        bench.advance(Duration.ofSeconds(10));
        long before = bench.published.get().iterationNanos();
        bench.now += Duration.ofSeconds(5).toNanos();
        bench.sent.clear();
        bench.iterate();
        assertEquals(bench.now, bench.gossip.confirmRequestedAt);
        assertEquals(before, bench.published.get().iterationNanos(), "the announcements stay too old for replies");
        assertFalse(bench.mayAnswer());
        bench.now += Duration.ofMillis(30).toNanos();
        bench.peer(2).status(Status.ALIVE);
        bench.gossip.confirmed(bench.now);
        bench.iterate();
        assertTrue(bench.mayAnswer());
        assertFalse(bench.published.get().mayAnswerFrameOf(bench.now / 1_000_000 - 1), "captured during the pause");
        assertTrue(bench.published.get().mayAnswerFrameOf(bench.now / 1_000_000));
        assertEquals(List.of(), bench.sent, "the peers have not reported their holdings yet");
        bench.iterate();
        assertEquals(2, bench.sent.size(), "resumed IPs are claimed as soon as the reports arrive");
    }

    /** Time synchronization steps the clock like this after a virtual machine was suspended. */
    @Test
    void wallClockStepAfterAPauseDoesNotSuppressReplies() {
        for (Duration set : List.of(Duration.ofHours(-1), Duration.ofHours(1))) {
            bench.advance(Duration.ofSeconds(10));
            bench.now += Duration.ofSeconds(5).toNanos();
            bench.iterate();
            bench.peer(2).status(Status.ALIVE);
            bench.gossip.confirmed(bench.now);
            bench.iterate();
            assertTrue(bench.published.get().needsFrameTime());
            bench.wallClockOffset = bench.wallClockOffset.plus(set);
            bench.advance(Duration.ofSeconds(2));
            assertTrue(bench.mayAnswer());
            assertTrue(bench.published.get().mayAnswerFrameOf(bench.wallMillis()), "set by " + set);
        }
    }

    /** Under a CPU limit, a cold iteration can take half a second while the gossip thread keeps responding. */
    @Test
    void slowIterationIsNotAPauseWhileGossipRuns() {
        bench.advance(Duration.ofSeconds(10));
        long end = bench.now + Duration.ofSeconds(5).toNanos();
        for (; bench.now < end; bench.now += Duration.ofMillis(100).toNanos()) {
            bench.gossip.pauseDetector().recordLoopRun(bench.now);
        }
        bench.iterate();
        assertEquals(-1, bench.gossip.confirmRequestedAt);
        assertTrue(bench.mayAnswer());
    }

    /** A busy loop would take CPU time from the gossip thread that the speaker is waiting for. */
    @Test
    void fencedSpeakerDoesNotBusyLoopOnPendingUpdates() {
        bench.advance(Duration.ofSeconds(10));
        bench.now += Duration.ofSeconds(5).toNanos();
        bench.cluster.service("new", "192.0.2.77");
        bench.inbox.serviceChanged("default/new");
        claim("192.0.2.78", MacAddress.parse("02:00:5e:10:00:09"), GRATUITOUS);
        assertTrue(bench.iterate() > bench.now);
        assertFalse(bench.inbox.hasUpdates());
    }

    @Test
    void repeatsItsClaimsWhenADeadPeerReturns() {
        bench.advance(Duration.ofSeconds(10));
        bench.peer(3).status(Status.DEAD);
        bench.advance(Duration.ofSeconds(10));
        bench.sent.clear();
        bench.peer(3).status(Status.ALIVE);
        bench.advance(Duration.ofSeconds(10));
        assertEquals(8, bench.sent.size(), "four rounds of both forms");
    }

    /** Excludes node-1 with a label, so that node-2 wins the election for OURS. */
    private void loseOurs() {
        bench.cluster.node("node-1", Map.of(NodeView.EXCLUDE_LABEL, ""));
        bench.clusterChanged();
    }

    private void claim(String ip, MacAddress mac, Claim.Form form) {
        assertTrue(bench.inbox.offer(new Claim(IpAddress.parse(ip), mac, form, "eth0")));
        bench.iterate();
    }

    private static String rankedLike(String first, String second) {
        for (int i = 1; i < 255; i++) {
            String ip = "198.51.100." + i;
            List<String> order = NodeOrder.of(IpAddress.parse(ip), NODES).nodes();
            if (order.get(0).equals(first) && order.get(1).equals(second)) {
                return ip;
            }
        }
        throw new AssertionError("no IP in the range has this node order");
    }
}
