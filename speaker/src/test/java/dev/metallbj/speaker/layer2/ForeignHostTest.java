package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.ArpView;
import dev.metallbj.speaker.layer2.packet.Claim;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests conflicts with hosts that are not speakers, and duplicate replies from node kernels (behaviour 7.4 and 7.5).
 */
class ForeignHostTest {
    private static final String IP = "198.51.100.7";
    private static final String IPV6 = "2001:db8::7";
    private static final MacAddress FOREIGN = MacAddress.parse("02:00:5e:99:99:99");
    private static final String CONFLICT = "metallb_speaker_address_conflict{ip=\"198.51.100.7\"} 1";

    private AnnouncerFixture bench = new AnnouncerFixture();
    private boolean foreignHostReplies;
    private MacAddress replyMac = FOREIGN;

    private ReportingPeer peer;

    ForeignHostTest() {
        peer = prepare();
    }

    private ReportingPeer prepare() {
        ReportingPeer added = new ReportingPeer(bench, 2); // No Node has this name, so it is not a candidate.
        bench.onSend = this::answer;
        bench.advance(Duration.ofSeconds(1));
        return added;
    }

    @Test
    void broadcastsOneProbeTwoSecondsAfterAnnouncing() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofMillis(1_990));
        assertEquals(0, probes());
        bench.advance(Duration.ofSeconds(60));
        assertEquals(1, probes());
        assertFalse(bench.scrape().contains("address_conflict{"), bench.scrape());
    }

    @Test
    void reportsAReplyAsAConflictAndKeepsAnnouncing() {
        foreignHostReplies = true;
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(60));
        assertTrue(bench.announces(IP));
        assertEquals(1, events("AddressConflict"));
        assertTrue(bench.events.toString().contains(FOREIGN.toString()));
        assertTrue(bench.scrape().contains(CONFLICT));
        assertEquals(List.of("AddressConflict " + IP), problems());
        foreignHostReplies = false;
        bench.advance(Duration.ofSeconds(20));
        assertFalse(bench.scrape().contains("address_conflict{"));
        assertEquals(List.of(), problems());
    }

    @Test
    void reportsEachConflictingHostOnceAndDefendsEveryTenSeconds() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(20));
        bench.sent.clear();
        for (int i = 0; i < 200; i++) {
            claim(FOREIGN, Claim.Form.GRATUITOUS_REQUEST);
            claim(FOREIGN, Claim.Form.GRATUITOUS_REPLY);
            claim(FOREIGN, Claim.Form.REQUEST);
            claim(FOREIGN, Claim.Form.REPLY);
            bench.advance(Duration.ofMillis(100));
        }
        assertEquals(1, events("AddressConflict"));
        List<ArpPacket> defenses = bench.sent.stream()
                .filter(packet -> packet.operation() == ArpView.REPLY)
                .toList();
        assertEquals(2, defenses.size(), "at 0.5 and 10.5 s");
        assertEquals(defenses.size() + probes(), bench.sent.size());
        bench.advance(Duration.ofSeconds(1));
        claim(MacAddress.parse("02:00:5e:99:99:98"), Claim.Form.REPLY);
        assertEquals(2, events("AddressConflict"), "a second host is reported separately");
    }

    @Test
    void duplicateAddressDetectionIsNotAConflict() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        claim(FOREIGN, Claim.Form.DUPLICATE_ADDRESS_DETECTION);
        assertEquals(0, events("AddressConflict"));
    }

    @Test
    void claimThatNoProbeConfirmsIsNotAConflict() {
        refuse();
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(20));
        bench.sent.clear();
        claim(FOREIGN, Claim.Form.REPLY);
        claim(FOREIGN, Claim.Form.GRATUITOUS_REPLY);
        claim(FakeGossip.mac(2), Claim.Form.GRATUITOUS_REPLY);
        bench.advance(Duration.ofSeconds(3));
        assertEquals(1, probes(), "one for all three claims");
        assertEquals(0, events("AddressConflict") + events("DuplicateAnswer"));
        assertTrue(bench.announces(IP));
    }

    @Test
    void claimFromALocalInterfaceIsNotAConflict() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        claim(MacAddress.parse("02:00:5e:10:00:02"), Claim.Form.REPLY);
        assertEquals(0, events("AddressConflict"));
    }

    @Test
    void clearsTheConflictWhenTheIpIsWithdrawn() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        foreignHostReplies = true;
        bench.advance(Duration.ofSeconds(3));
        assertTrue(bench.scrape().contains(CONFLICT));
        bench.cluster.services.clear();
        bench.serviceChanged("web");
        assertFalse(bench.scrape().contains("address_conflict{"));
    }

    @Test
    void refuseModeProbesBeforeAnnouncing() {
        refuse();
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofMillis(149));
        assertFalse(bench.announces(IP));
        assertEquals(3, probes());
        bench.advance(Duration.ofMillis(2));
        assertTrue(bench.announces(IP));
    }

    @Test
    void refuseModeWaitsUntilTheOtherHostStopsReplying() {
        refuse();
        foreignHostReplies = true;
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(60));
        assertFalse(bench.announces(IP));
        assertEquals(1, events("AddressConflict"));
        assertTrue(bench.scrape().contains(CONFLICT));
        foreignHostReplies = false;
        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(IP));
        assertFalse(bench.scrape().contains("address_conflict{"));
    }

    @Test
    void refuseModeWithdrawsAnIpThatAnotherHostClaims() {
        refuse();
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(IP));
        foreignHostReplies = true;
        claim(FOREIGN, Claim.Form.GRATUITOUS_REPLY);
        bench.advance(Duration.ofMillis(499));
        assertTrue(bench.announces(IP), "gossip may still show that a speaker has sent the claim");
        bench.advance(Duration.ofMillis(2));
        assertFalse(bench.announces(IP));
        foreignHostReplies = false;
        bench.advance(Duration.ofSeconds(20));
        assertTrue(bench.announces(IP));
    }

    @Test
    void refuseModeClearsTheConflictWhenTheServiceIsDeleted() {
        refuse();
        foreignHostReplies = true;
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(5));
        bench.cluster.services.clear();
        bench.serviceChanged("web");
        assertFalse(bench.scrape().contains("address_conflict{"));
        bench.sent.clear();
        bench.advance(Duration.ofSeconds(30));
        assertEquals(List.of(), bench.sent);
    }

    @Test
    void classicRulesDisableConflictDetection() {
        bench.gossip.peer("node-2", new Peer(Status.ALIVE, Optional.empty(), 0, 0));
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(10));
        claim(FOREIGN, Claim.Form.REPLY);
        assertEquals(0, probes());
        assertEquals(0, events("AddressConflict"));
    }

    @Test
    void reportsRepliesFromANonOwnerNodeAsDuplicates() {
        foreignHostReplies = true;
        replyMac = FakeGossip.mac(2);
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(10));
        for (int i = 0; i < 20; i++) {
            claim(replyMac, Claim.Form.REPLY);
        }
        assertEquals(1, events("DuplicateAnswer"));
        assertTrue(bench.events.toString().contains("If that node has the IP only on kube-ipvs0, set ipvs.strictARP"));
        assertTrue(bench.events.toString().contains("Otherwise, remove the IP from the pool"));
        assertTrue(bench.events.toString().contains("node-2"));
        assertTrue(bench.announces(IP));
        assertTrue(bench.scrape().contains("metallb_layer2_duplicate_answers 1"));
        assertEquals(0, events("AddressConflict"));
        bench.advance(Duration.ofMinutes(10));
        assertEquals(List.of("DuplicateAnswer " + IP), problems(), "the problem persists");
        foreignHostReplies = false;
        bench.advance(Duration.ofMinutes(3));
        assertEquals(List.of(), problems());
        assertEquals(1, events("DuplicateAnswer"));
    }

    @Test
    void reportsAKernelThatRepliedBeforeItsSpeakerJoined() {
        peer.status(Status.DEAD);
        foreignHostReplies = true;
        replyMac = FakeGossip.mac(2);
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(30));
        assertEquals(0, events("DuplicateAnswer"));

        peer.status(Status.ALIVE);
        bench.advance(Duration.ofSeconds(5));

        assertEquals(1, events("DuplicateAnswer"));
    }

    @Test
    void repliesOfASuccessorWhoseReportIsLateAreNoDuplicates() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofSeconds(10));

        bench.cluster.node("node-1", Map.of(NodeView.EXCLUDE_LABEL, ""));
        bench.cluster.node("node-2", Map.of());
        bench.clusterChanged();
        foreignHostReplies = true;
        replyMac = FakeGossip.mac(2);
        bench.advance(Duration.ofSeconds(10));

        assertTrue(bench.announces(IP));
        assertEquals(0, events("DuplicateAnswer"));
    }

    @Test
    void lateReplyFromThePreviousOwnerIsNotADuplicate() {
        bench.cluster.service("web", IP);
        bench.serviceChanged("web");
        bench.advance(Duration.ofMillis(1_900));
        claim(FakeGossip.mac(2), Claim.Form.REPLY);
        assertEquals(0, events("DuplicateAnswer"));
    }

    /** After a cable is reconnected, the link-local address returns one second after the link. */
    @Test
    void announcingASecondIpDoesNotHideDuplicatesForTheFirst() {
        bench.cluster.service("web", IP, IPV6);
        bench.serviceChanged("web");
        bench.advance(Duration.ofMillis(1_100));
        bench.links = new Links(List.of(AnnouncerFixture.dualStack(2, "eth0", "02:00:5e:10:00:02")), Map.of());
        bench.iterate();
        assertTrue(bench.announces(IPV6));
        foreignHostReplies = true;
        replyMac = FakeGossip.mac(2);
        bench.advance(Duration.ofSeconds(2));
        assertEquals(1, events("DuplicateAnswer"));
    }

    @Test
    void rateLimitsProbesForAThousandIps() {
        bench.cluster.config = FakeCluster.config(List.of(), "198.51.100.0", "198.51.110.255");
        for (int i = 0; i < 1_000; i++) {
            bench.cluster.service("many-" + i, "198.51." + (101 + i / 250) + "." + i % 250);
        }
        bench.clusterChanged();
        bench.advance(Duration.ofMillis(2_500));
        int before = probes();
        bench.advance(Duration.ofSeconds(1));
        assertTrue(probes() - before <= 4, "in a second: " + (probes() - before));
        bench.advance(Duration.ofMinutes(6));
        assertEquals(1_000, probes());
    }

    private List<String> problems() {
        return bench.problems.stream()
                .map(one -> one.kind() + " " + one.subject())
                .toList();
    }

    private void refuse() {
        bench = AnnouncerFixture.refusing();
        peer = prepare();
    }

    private int probes() {
        return (int) bench.sent.stream()
                .filter(packet -> packet.senderIp().equals(IpAddress.parse("0.0.0.0"))
                        && packet.destination().equals(MacAddress.BROADCAST))
                .count();
    }

    private long events(String reason) {
        return bench.events.stream()
                .filter(event -> event.contains(" " + reason + ":"))
                .count();
    }

    private void claim(MacAddress mac, Claim.Form form) {
        assertTrue(bench.inbox.offer(new Claim(IpAddress.parse(IP), mac, form, "eth0")));
        bench.iterate();
    }

    private void answer(byte[] frame) {
        if (foreignHostReplies && ArpView.senderIp(frame) == 0) {
            bench.inbox.offer(new Claim(IpAddress.ofV4(ArpView.targetIp(frame)), replyMac, Claim.Form.REPLY, "eth0"));
        }
    }
}
