package dev.metallbj.speaker.layer2;

import static dev.metallbj.speaker.layer2.AnnouncerFixture.dualStack;
import static dev.metallbj.speaker.layer2.AnnouncerFixture.withNetworks;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.runtime.report.NodeReport.Severity;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests on which interfaces an IP is announced if one has no IPv4 address (behaviour 6.3). */
class SparePortTest {
    private static final String IP = "198.51.100.77";
    private static final String SUBNET = "198.51.100.0/24";
    private static final Link ETH0 = dualStack(2, "eth0", "02:00:5e:10:00:02");
    private static final Link ETH1 = dualStack(3, "eth1", "02:00:5e:10:00:03");
    private static final List<String> BOTH = List.of("eth0", "eth1");
    private static final List<String> ONLY_ETH0 = List.of("eth0");

    private final AnnouncerFixture bench = new AnnouncerFixture();

    @BeforeEach
    void announce() {
        setLinks(withNetworks(ETH0, SUBNET), ETH1);
        bench.cluster.service("web", IP);
    }

    @Test
    void aSparePortNeitherRepliesNorClaims() {
        assertEquals(ONLY_ETH0, claimingInterfaces());
        assertEquals(ONLY_ETH0, replyingInterfaces(IP));
        assertEquals(
                List.of("SparePort eth1 " + Severity.HINT),
                bench.problems.stream()
                        .map(one -> one.kind() + " " + one.subject() + " " + one.severity())
                        .toList());
    }

    @Test
    void ipv6UsesEveryInterface() {
        setLinks(withNetworks(ETH0, SUBNET, "2001:db8::/64"), ETH1);
        bench.cluster.service("six", "2001:db8::77");
        assertEquals(BOTH, replyingInterfaces("2001:db8::77"));
    }

    @Test
    void anIpv6SubnetDoesNotHelpIpv4() {
        setLinks(withNetworks(ETH0, SUBNET), withNetworks(ETH1, "2001:db8::/64"));
        assertEquals(ONLY_ETH0, replyingInterfaces(IP));
    }

    @Test
    void anIpInNoSubnetUsesEveryInterface() {
        setLinks(withNetworks(ETH0, "192.0.2.0/24"), ETH1);
        assertEquals(BOTH, claimingInterfaces());
        assertEquals(BOTH, replyingInterfaces(IP));
    }

    @Test
    void aHostAddressIsEnough() {
        bench.links = new Links(bench.links.all(), Map.of(IpAddress.parse("198.51.100.12"), "eth1"));
        assertEquals(BOTH, replyingInterfaces(IP));
    }

    @Test
    void aRouteIsEnough() {
        bench.gateways = new Gateways(Map.of(), Set.of(), Set.of(), Set.of("eth1"));
        assertEquals(BOTH, replyingInterfaces(IP));
    }

    @Test
    void aNamedInterfaceIsUsedAlthoughAnotherAdvertisementNamesNone() {
        Config unnamed = bench.cluster.config;
        bench.cluster.config = new Config(unnamed.pools(), List.of(advertisement("all"), advertisement("one", "eth1")));
        assertEquals(BOTH, claimingInterfaces());
        assertEquals(BOTH, replyingInterfaces(IP));

        bench.cluster.config = unnamed;
        bench.clusterChanged();
        assertEquals(ONLY_ETH0, claimingInterfaces());
        assertEquals(ONLY_ETH0, replyingInterfaces(IP));
    }

    @Test
    void clientsAreRedirectedWhenAnInterfaceLosesItsAddress() {
        assertEquals(ONLY_ETH0, claimingInterfaces());

        setLinks(withNetworks(ETH0, SUBNET), withNetworks(ETH1, SUBNET));
        assertEquals(List.of(), claimingInterfaces());
        assertEquals(BOTH, replyingInterfaces(IP));

        setLinks(ETH0, withNetworks(ETH1, SUBNET));
        assertEquals(List.of("eth1"), claimingInterfaces());
        assertEquals(List.of("eth1"), replyingInterfaces(IP));
    }

    @Test
    void aSparePortRepliesWhileNoInterfaceIsInTheSubnet() {
        assertEquals(ONLY_ETH0, claimingInterfaces());

        setLinks(ETH0, ETH1);
        assertEquals(BOTH, replyingInterfaces(IP));
        assertEquals(List.of(), bench.problems);

        setLinks(withNetworks(ETH0, SUBNET), ETH1);
        assertEquals(ONLY_ETH0, claimingInterfaces());

        setLinks(ETH1);
        assertEquals(List.of("eth1"), replyingInterfaces(IP));
    }

    @Test
    void aNewSparePortCausesNoClaim() {
        setLinks(withNetworks(ETH0, SUBNET));
        assertEquals(ONLY_ETH0, claimingInterfaces());

        setLinks(withNetworks(ETH0, SUBNET), ETH1);
        assertEquals(List.of(), claimingInterfaces());
    }

    private void setLinks(Link... links) {
        bench.links = new Links(List.of(links), Map.of());
    }

    private static Layer2Advertisement advertisement(String name, String... interfaces) {
        return new Layer2Advertisement(
                name, List.of(), List.of(), List.of(), List.of(interfaces), List.of(), List.of());
    }

    /** Runs until every burst has ended, and returns the interfaces that have sent a claim since the last call. */
    private List<String> claimingInterfaces() {
        bench.advance(Duration.ofSeconds(10));
        List<String> names = Stream.of(ETH0, ETH1)
                .filter(link -> bench.sent.stream()
                        .anyMatch(packet -> packet.senderIp().equals(IpAddress.parse(IP))
                                && packet.senderMac().equals(link.mac())))
                .map(Link::name)
                .toList();
        bench.sent.clear();
        return names;
    }

    private List<String> replyingInterfaces(String ip) {
        bench.advance(Duration.ofSeconds(1));
        return bench.links.all().stream()
                .map(Link::name)
                .filter(name -> bench.announces(ip, name))
                .toList();
    }
}
