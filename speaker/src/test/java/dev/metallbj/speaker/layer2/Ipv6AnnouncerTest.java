package dev.metallbj.speaker.layer2;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.NdpPacket;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the announcer handles IPv6 like IPv4, and each family independently. */
class Ipv6AnnouncerTest {
    private static final String WEB_IP = "198.51.100.1";
    private static final IpAddress WEB_IPV6 = IpAddress.parse("2001:db8::1");
    private static final Link ETH0 = AnnouncerFixture.dualStack(2, "eth0", "02:00:5e:10:00:02");
    private static final Link ETH0_WITHOUT_IPV6 = AnnouncerFixture.link(2, "eth0", "02:00:5e:10:00:02");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    @Test
    void burstSendsFiveUnsolicitedAdvertisementsToAllNodes() {
        links(ETH0);
        bench.cluster.service("web", WEB_IPV6.toString());
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(WEB_IPV6.toString()));
        assertEquals(List.of(), bench.sent);
        assertEquals(5, bench.sentNdp.size());
        NdpPacket expected = new NdpPacket(
                MacAddress.parse("33:33:00:00:00:01"),
                ETH0.mac(),
                IpAddress.parse("fe80::2"),
                IpAddress.parse("ff02::1"),
                new NdpPacket.Message.Advertisement(false, false, true),
                WEB_IPV6,
                Optional.empty(),
                Optional.of(ETH0.mac()));
        assertEquals(Set.of(expected), Set.copyOf(bench.sentNdp));
    }

    @Test
    void dualStackServiceAnnouncesBothFamilies() {
        links(ETH0);
        bench.cluster.service("web", WEB_IP, WEB_IPV6.toString());
        bench.advance(Duration.ofSeconds(10));
        assertEquals(10, bench.sent.size());
        assertEquals(5, bench.sentNdp.size());
        assertEquals(1, bench.events.size(), bench.events::toString);
    }

    @Test
    void warnsAboutAnUnusableFamilyAndAnnouncesTheOther() {
        links(ETH0_WITHOUT_IPV6);
        bench.cluster.service("web", WEB_IP, WEB_IPV6.toString());
        bench.advance(Duration.ofSeconds(4));
        assertTrue(bench.announces(WEB_IP));
        assertFalse(bench.announces(WEB_IPV6.toString()));
        assertEquals(Set.of(), bench.joined);
        assertEquals(2, bench.events.size(), bench.events::toString);
        assertEquals(1, failures());
        assertTrue(
                bench.events.stream()
                        .anyMatch(event -> event.contains("announceFailed") && event.contains(WEB_IPV6.toString())),
                bench.events::toString);
        bench.clusterChanged();
        assertEquals(1, failures(), "reported only once");

        links(ETH0);
        bench.advance(Duration.ofSeconds(1));
        assertTrue(bench.announces(WEB_IPV6.toString()));
        assertEquals(Set.of(WEB_IPV6), bench.joined);

        links(ETH0_WITHOUT_IPV6);
        bench.advance(Duration.ofSeconds(5));
        assertTrue(bench.announces(WEB_IP), "IPv4 is unaffected");
        assertFalse(bench.announces(WEB_IPV6.toString()));
        assertEquals(2, failures());
    }

    @Test
    void doesNotWarnWhileTheLinkLocalAddressIsTentative() {
        links(ETH0_WITHOUT_IPV6);
        bench.cluster.service("web", WEB_IPV6.toString());
        bench.advance(Duration.ofSeconds(2));
        assertFalse(bench.announces(WEB_IPV6.toString()));

        links(ETH0);
        bench.clusterChanged();
        bench.advance(Duration.ofSeconds(10));
        assertTrue(bench.announces(WEB_IPV6.toString()));
        assertEquals(0, failures(), bench.events::toString);
    }

    @Test
    void announcesFromAPoolThatIsCreatedLater() {
        links(ETH0);
        bench.cluster.config = Config.EMPTY;
        bench.iterate();
        assertEquals(List.of(), bench.watched);
        bench.cluster.service("web", WEB_IPV6.toString());
        bench.cluster.config = FakeCluster.config(List.of());
        bench.clusterChanged();
        assertTrue(bench.announces(WEB_IPV6.toString()));
        assertEquals(0, failures());
    }

    @Test
    void withdrawalLeavesTheMulticastGroup() {
        links(ETH0);
        bench.cluster.service("web", WEB_IPV6.toString());
        bench.iterate();
        assertEquals(Set.of(WEB_IPV6), bench.joined);
        bench.cluster.service("web", false, WEB_IPV6.toString());
        bench.serviceChanged("web");
        assertEquals(Set.of(), bench.joined);
        bench.sentNdp.clear();
        bench.advance(Duration.ofSeconds(5));
        assertEquals(List.of(), bench.sentNdp);
    }

    private long failures() {
        return bench.events.stream()
                .filter(event -> event.contains("announceFailed"))
                .count();
    }

    private void links(Link link) {
        bench.links = new Links(List.of(link), Map.of());
    }
}
