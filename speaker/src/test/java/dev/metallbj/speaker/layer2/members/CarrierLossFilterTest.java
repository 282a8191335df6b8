package dev.metallbj.speaker.layer2.members;

import static dev.metallbj.speaker.layer2.AnnouncerFixture.link;
import static dev.metallbj.speaker.layer2.AnnouncerFixture.withNetworks;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.speaker.layer2.members.CarrierLossFilter.GossipLink;
import dev.metallbj.speaker.layer2.probe.OpenInterfaces;
import dev.metallbj.speaker.membership.FailoverTime;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The gossip interface is eth0. Times are in milliseconds. */
class CarrierLossFilterTest {
    private static final long MILLISECOND = Duration.ofMillis(1).toNanos();
    private static final Link ETH0 = up(withNetworks(link(2, "eth0", "02:00:5e:10:00:02"), "192.0.2.0/24"));
    private static final Link ETH1 = up(withNetworks(link(3, "eth1", "02:00:5e:10:00:03"), "203.0.113.0/24"));
    private static final OpenInterfaces BOTH = open(ETH0, ETH1);

    private CarrierLossFilter filter = new CarrierLossFilter(Duration.ofSeconds(3));
    private boolean isRejoining;
    private long silence;

    CarrierLossFilterTest() {
        assertEquals(BOTH, apply(0, ETH0, ETH1));
    }

    @Test
    void theGossipInterfaceStaysOpenForTheFailoverTimeAndAnotherOneForLess() {
        assertEquals(BOTH, apply(1_000, down(ETH0), down(ETH1)));
        assertEquals(3_700 * MILLISECOND, filter.nextDue());
        assertEquals(BOTH, apply(3_699, down(ETH0), down(ETH1)));

        assertEquals(open(ETH0), apply(3_700, down(ETH0), down(ETH1)));
        assertEquals(4_000 * MILLISECOND, filter.nextDue());
        assertEquals(open(), apply(4_000, down(ETH0), down(ETH1)));
        assertEquals(Long.MAX_VALUE, filter.nextDue());
    }

    @Test
    void withTheDefaultFailoverTimeAnotherInterfaceClosesAtOnce() {
        filter = new CarrierLossFilter(FailoverTime.DEFAULT);
        apply(0, ETH0, ETH1);

        assertEquals(open(ETH0), apply(1_000, down(ETH0), down(ETH1)));
    }

    @Test
    void theRejoinIsPartOfTheGracePeriod() {
        isRejoining = true;

        assertEquals(BOTH, apply(1_000, ETH0, ETH1));
        assertEquals(open(ETH1), apply(4_000, ETH0, ETH1));
    }

    @Test
    void aFlappingLinkGetsANewGracePeriodOnlyAfterItHasWorkedForTheFailoverTime() {
        apply(1_000, down(ETH0), ETH1);
        apply(3_000, ETH0, ETH1);
        apply(5_999, down(ETH0), ETH1);
        assertEquals(6_999 * MILLISECOND, filter.nextDue());

        apply(6_500, ETH0, ETH1);
        apply(8_000, ETH0, withNetworks(ETH1));
        apply(9_500, down(ETH0), ETH1);
        assertEquals(12_500 * MILLISECOND, filter.nextDue());
    }

    @Test
    void aSilenceBeforeTheLossShortensTheGossipInterfacesGracePeriod() {
        silence = 2_000;
        assertEquals(BOTH, apply(5_000, down(ETH0), down(ETH1)));

        assertEquals(BOTH, apply(5_999, down(ETH0), down(ETH1)));
        assertEquals(open(ETH1), apply(6_000, down(ETH0), down(ETH1)));
    }

    @Test
    void aLinkKeepsItsSubnetsAndFamiliesUntilTheyReturnOrTheGracePeriodEnds() {
        Link withoutIpv6 = copy(ETH1, true, false, false);
        apply(1_000, ETH0, down(ETH1));

        assertEquals(BOTH, apply(2_000, ETH0, withNetworks(ETH1)));
        assertEquals(BOTH, apply(2_300, ETH0, withoutIpv6));
        assertEquals(open(ETH0, withoutIpv6), apply(3_700, ETH0, withoutIpv6));
    }

    @Test
    void theGracePeriodBeginsWithTheLossOfASubnet() {
        assertEquals(BOTH, apply(1_000, withNetworks(ETH0), withNetworks(ETH1)));
        assertEquals(BOTH, apply(1_100, down(withNetworks(ETH0)), withNetworks(ETH1)));

        assertEquals(open(ETH0, withNetworks(ETH1)), apply(3_700, withNetworks(ETH0), withNetworks(ETH1)));
        assertEquals(4_000 * MILLISECOND, filter.nextDue());
    }

    @Test
    void otherChangesShowAtOnce() {
        Link withSecondSubnet = withNetworks(ETH1, "203.0.113.0/24", "198.51.100.0/24");

        assertEquals(open(ETH0, withSecondSubnet), apply(1_000, ETH0, withSecondSubnet));
        assertEquals(open(ETH0), apply(2_000, ETH0));
        assertEquals(open(), apply(3_000, copy(ETH0, false, true, true)));
    }

    @Test
    void unchangedInterfacesAreNotCopied() {
        OpenInterfaces usable = open(ETH0, ETH1);

        assertSame(usable, filter.apply(usable, Links.NONE, new GossipLink("eth0", 0), MILLISECOND));
    }

    private OpenInterfaces apply(long now, Link... links) {
        OpenInterfaces usable = open(Stream.of(links)
                .filter(link -> !isRejoining || !link.name().equals("eth0"))
                .toArray(Link[]::new));
        GossipLink gossip = new GossipLink("eth0", silence * MILLISECOND);
        return filter.apply(usable, new Links(List.of(links), Map.of()), gossip, now * MILLISECOND);
    }

    private static OpenInterfaces open(Link... links) {
        Links all = new Links(List.of(links), Map.of());
        return new OpenInterfaces(
                Map.of(IpFamily.IPV4, all.usable(IpFamily.IPV4), IpFamily.IPV6, all.usable(IpFamily.IPV6)));
    }

    private static Link up(Link link) {
        return copy(link, true, false, true);
    }

    private static Link down(Link link) {
        return copy(link, false, false, true);
    }

    private static Link copy(Link link, boolean hasCarrier, boolean isEnslaved, boolean hasIpv6) {
        return new Link(
                link.index(),
                link.name(),
                link.mac(),
                link.flags(),
                hasCarrier,
                isEnslaved,
                true,
                hasIpv6 ? Optional.of(IpAddress.parse("fe80::" + link.index())) : Optional.empty(),
                link.networks());
    }
}
