package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.election.NodeView;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;
import dev.metallbj.speaker.layer2.packet.ArpPacket;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AnnouncerTest {
    private static final String WEB_IP = "198.51.100.77";
    private static final String OTHER_IP = "198.51.100.78";
    private static final String MOVED = "the speaker of the elected node announces";

    private final AnnouncerFixture bench = new AnnouncerFixture();

    @Test
    void moreServicesThanOneBatchAreAllAnnouncedAgain() {
        bench.cluster.config = FakeCluster.config(List.of("ens192"), "198.51.100.0", "198.51.101.255");
        for (int i = 0; i < 300; i++) {
            bench.cluster.service("s" + i, "198.51." + (100 + i / 256) + "." + i % 256);
        }
        bench.advance(Duration.ofSeconds(10));
        bench.statusUpdates.clear();
        bench.cluster.config = FakeCluster.config(List.of("eth0"), "198.51.100.0", "198.51.101.255");
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(1));
        assertEquals(300, bench.statusUpdates.size());
    }

    @Test
    void aDecisionThatAPauseInterruptsIsPublishedAfterwards() {
        bench.peer(2).status(Status.ALIVE);
        bench.advance(Duration.ofSeconds(10));
        bench.cluster.service("web", WEB_IP);
        bench.inbox.serviceChanged("default/web");
        long iterationStart = bench.now;
        bench.now += 2 * FakeGossip.FENCE_THRESHOLD;
        bench.announcer.iterate(iterationStart);
        assertFalse(bench.announces(WEB_IP));

        bench.gossip.confirmed(bench.now);
        bench.iterate();

        assertTrue(bench.announces(WEB_IP));
        assertEquals(2, bench.sent.size(), "the first round of claims");
    }

    @Test
    void announcesAndWithdrawsImmediately() {
        bench.cluster.service("web", WEB_IP);
        bench.iterate();
        assertTrue(bench.announces(WEB_IP));
        assertEquals(2, bench.sent.size(), "the first round of one address");
        assertEquals(
                List.of("Normal default/web nodeAssigned: announcing from node \"node-1\" with protocol \"layer2\""),
                bench.events);

        bench.cluster.service("web", false, WEB_IP);
        bench.serviceChanged("web");
        assertFalse(bench.announces(WEB_IP));
        bench.advance(Duration.ofSeconds(10));
        assertEquals(2, bench.sent.size(), "no round after the withdrawal");
    }

    @Test
    void announcesNothingBeforeTheCachesAreSynced() {
        bench.cluster.service("web", WEB_IP);
        bench.cluster.synced = false;
        bench.iterate();
        assertFalse(bench.announces(WEB_IP));
        assertEquals("caches are not synced yet", bench.announcer.unreadyReason());
        assertEquals(1, bench.open(IpFamily.IPV4).size(), "interfaces are opened meanwhile");

        bench.cluster.synced = true;
        bench.iterate();
        assertTrue(bench.announces(WEB_IP));
        assertEquals("", bench.announcer.unreadyReason());
    }

    /** A rolling update continues once a Pod is ready, and treats a Pod that becomes unready again as broken. */
    @Test
    void staysReadyWhileReevaluatingServices() {
        for (int i = 0; i < 300; i++) {
            bench.cluster.service("web-" + i, (i < 250 ? "198.51.100." : "203.0.113.") + i % 250);
        }
        bench.iterate();
        assertEquals("Services not processed yet: 44", bench.announcer.unreadyReason(), "256 per iteration");
        bench.iterate();
        assertEquals("", bench.announcer.unreadyReason());

        bench.cluster.node("node-2", Map.of());
        bench.inbox.clusterChanged();
        assertEquals(bench.now, bench.iterate(), "more Services are queued");
        assertEquals("", bench.announcer.unreadyReason());
    }

    /** A busy loop would take CPU time from the cache sync that it is waiting for. */
    @Test
    void doesNotBusyLoopWhileTheCachesAreNotSynced() {
        bench.cluster.service("web", WEB_IP);
        bench.cluster.synced = false;
        bench.inbox.serviceChanged("default/web");
        bench.inbox.clusterChanged();
        assertTrue(bench.inbox.hasUpdates());
        assertTrue(bench.iterate() > bench.now, "the next iteration is not due immediately");
        assertFalse(bench.inbox.hasUpdates());

        bench.cluster.synced = true;
        bench.inbox.clusterChanged();
        assertTrue(bench.inbox.hasUpdates());
        bench.iterate();
        assertTrue(bench.announces(WEB_IP));
    }

    @Test
    void burstSendsFiveRoundsWithTheInterfaceMac() {
        bench.cluster.service("web", WEB_IP);
        bench.advance(Duration.ofSeconds(10));
        assertEquals(10, bench.sent.size());
        ArpPacket reply = bench.sent.getFirst();
        assertEquals(MacAddress.parse("02:00:5e:10:00:02"), reply.senderMac());
        assertEquals(reply.senderMac(), reply.targetMac());
        assertEquals(MacAddress.BROADCAST, reply.destination());
        assertEquals(IpAddress.parse(WEB_IP), reply.senderIp());
    }

    @Test
    void ignoresUpdatesThatChangeNothing() {
        bench.cluster.service("web", WEB_IP);
        bench.advance(Duration.ofSeconds(10));
        int frames = bench.sent.size();
        bench.serviceChanged("web");
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(10));
        assertEquals(frames, bench.sent.size());
        assertEquals(1, bench.events.size());
    }

    @Test
    void keepsASharedIpWhileAnyServiceUsesIt() throws IOException {
        bench.cluster.service("web", WEB_IP);
        bench.cluster.service("dns", WEB_IP);
        bench.advance(Duration.ofSeconds(10));
        int frames = bench.sent.size();
        assertEquals(10, frames, "one burst for both");

        bench.cluster.services.remove("default/dns");
        bench.serviceChanged("dns");
        assertTrue(bench.announces(WEB_IP));
        assertTrue(scrape().contains("service=\"default/web\""));
        assertFalse(scrape().contains("service=\"default/dns\""));

        bench.cluster.services.remove("default/web");
        bench.serviceChanged("web");
        assertFalse(bench.announces(WEB_IP));
        assertEquals(frames, bench.sent.size());
        assertFalse(scrape().contains(WEB_IP), "the series of a withdrawn IP are removed");
    }

    @Test
    void followsAChangedServiceIp() {
        bench.cluster.service("web", WEB_IP);
        bench.iterate();
        bench.cluster.service("web", OTHER_IP);
        bench.serviceChanged("web");
        assertFalse(bench.announces(WEB_IP));
        assertTrue(bench.announces(OTHER_IP));
    }

    @Test
    void onlyTheElectedNodeAnnouncesAndTheExcludeLabelMovesItsIps() {
        for (int i = 2; i <= 5; i++) {
            bench.cluster.node("node-" + i, Map.of());
        }
        for (int i = 1; i <= 50; i++) {
            bench.cluster.service("s" + i, "198.51.100." + i);
        }
        bench.iterate();
        int before = bench.published.get().size();
        assertTrue(before > 0 && before < 50, before + " of 50");

        bench.cluster.node("node-1", Map.of(NodeView.EXCLUDE_LABEL, ""));
        bench.clusterChanged();
        assertEquals(0, bench.published.get().size(), MOVED);

        bench.cluster.node("node-1", Map.of());
        bench.clusterChanged();
        assertEquals(before, bench.published.get().size(), MOVED);
    }

    @Test
    void keepsAnnouncingAfterThePoolIsDeleted() {
        bench.cluster.service("web", WEB_IP);
        bench.iterate();
        bench.cluster.config = Config.EMPTY;
        bench.clusterChanged();
        assertTrue(bench.announces(WEB_IP));
        assertEquals("[" + WEB_IP + "/32, " + LivenessProbe.TARGET + "/32]", bench.watched.toString());

        // A new Service with an IP from the deleted pool was never placed, so no node announces it.
        bench.cluster.service("late", OTHER_IP);
        bench.serviceChanged("late");
        assertFalse(bench.announces(OTHER_IP));

        bench.cluster.services.remove("default/web");
        bench.serviceChanged("web");
        assertFalse(bench.announces(WEB_IP));
        assertEquals(List.of(), bench.watched);
    }

    @Test
    void announcesOnlyOnAdvertisedInterfaces() {
        bench.links = new Links(List.of(eth0(), eth1()), Map.of());
        bench.cluster.config = FakeCluster.config(List.of("eth1"));
        bench.cluster.service("web", WEB_IP);
        bench.advance(Duration.ofSeconds(10));
        IpAddress ip = IpAddress.parse(WEB_IP);
        assertEquals(Presence.ELSEWHERE, bench.published.get().presence(ip, "eth0"));
        assertEquals(Presence.HERE, bench.published.get().presence(ip, "eth1"));
        assertEquals(10, bench.sent.size());
        assertEquals(eth1().mac(), bench.sent.getFirst().senderMac());
    }

    @Test
    void warnsOnceWithoutAUsableInterfaceAndRecovers() {
        bench.cluster.config = FakeCluster.config(List.of("eth7"));
        bench.cluster.service("web", WEB_IP);
        bench.advance(Duration.ofSeconds(4));
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(4));
        assertFalse(bench.announces(WEB_IP));
        assertEquals(
                List.of("Warning default/web announceFailed: the interfaces specified by LB IP \"" + WEB_IP
                        + "\" doesn't exist in assigned node \"node-1\" with protocol \"layer2\""),
                bench.events);

        bench.links = new Links(List.of(eth0(), AnnouncerFixture.link(9, "eth7", "02:00:5e:10:00:09")), Map.of());
        bench.iterate();
        assertTrue(bench.announces(WEB_IP));
    }

    @Test
    void announcesNothingUntilTheInterfaceIsOpen() throws IOException {
        bench.canOpenInterfaces = false;
        bench.cluster.service("web", WEB_IP);
        bench.iterate();
        assertFalse(bench.announces(WEB_IP));
        assertFalse(scrape().contains(WEB_IP));
        assertEquals("interfaces not yet listening for ARP: 1", bench.announcer.unreadyReason());

        bench.canOpenInterfaces = true;
        bench.iterate();
        assertTrue(bench.announces(WEB_IP));
        assertEquals(2, bench.sent.size());
    }

    @Test
    void sendsABurstWhenAnInterfaceAppearsOrChangesItsMac() {
        bench.cluster.service("web", WEB_IP);
        bench.advance(Duration.ofSeconds(10));
        bench.sent.clear();

        bench.links = new Links(List.of(eth0(), eth1()), Map.of());
        bench.advance(Duration.ofSeconds(10));
        assertEquals(10, bench.sent.size());
        assertEquals(eth1().mac(), bench.sent.getFirst().senderMac());
        bench.sent.clear();

        Link changed = AnnouncerFixture.link(2, "eth0", "02:00:5e:10:00:99");
        bench.links = new Links(List.of(changed, eth1()), Map.of());
        bench.advance(Duration.ofSeconds(10));
        assertEquals(10, bench.sent.size());
        assertEquals(changed.mac(), bench.sent.getFirst().senderMac());
    }

    @Test
    void refreshRepeatsOneRound() {
        AnnouncerFixture refreshing = new AnnouncerFixture(Duration.ofMinutes(1));
        refreshing.cluster.service("web", WEB_IP);
        refreshing.advance(Duration.ofSeconds(30));
        assertEquals(10, refreshing.sent.size());
        refreshing.advance(Duration.ofMinutes(3));
        assertEquals(16, refreshing.sent.size());
    }

    @Test
    void republishesAnnouncementsAtLeastOnceASecond() {
        bench.cluster.service("web", WEB_IP);
        bench.advance(Duration.ofSeconds(8));
        for (int i = 0; i < 10; i++) {
            long due = bench.iterate();
            assertEquals(bench.now, bench.published.get().iterationNanos());
            assertTrue(due - bench.now <= Duration.ofSeconds(1).toNanos());
            bench.now = due;
        }
    }

    @Test
    void evaluatesTenThousandServicesInBatches() {
        for (int i = 0; i < 10_000; i++) {
            bench.cluster.service("s" + i, "198.51.100." + i % 256);
        }
        assertEquals(bench.now, bench.iterate(), "the next batch is due immediately");
        assertFalse(bench.announcer.unreadyReason().isEmpty());
        while (!bench.announcer.unreadyReason().isEmpty()) {
            bench.iterate();
        }
        assertEquals(256, bench.published.get().size());
    }

    @Test
    void stoppingWithdrawsEverythingAndClosesTheInterfaces() throws IOException {
        bench.cluster.service("web", WEB_IP);
        bench.iterate();
        bench.announcer.stop(bench.now);
        assertFalse(bench.announces(WEB_IP));
        assertTrue(bench.closed);
        assertFalse(scrape().contains(WEB_IP));
    }

    private String scrape() throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        bench.metrics.writeTo(text);
        return text.toString(StandardCharsets.UTF_8);
    }

    private static Link eth0() {
        return AnnouncerFixture.link(2, "eth0", "02:00:5e:10:00:02");
    }

    private static Link eth1() {
        return AnnouncerFixture.link(3, "eth1", "02:00:5e:10:00:03");
    }
}
