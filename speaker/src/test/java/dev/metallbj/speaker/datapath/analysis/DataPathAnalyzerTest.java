package dev.metallbj.speaker.datapath.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.Pool;
import dev.metallbj.election.Interfaces;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.AnnouncerFixture;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.LocalAddress;
import dev.metallbj.text.ProblemFormats;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DataPathAnalyzerTest {
    private static final int UP_BROADCAST = 0x3;
    private static final int LOOPBACK = 0x9;
    private static final int NOARP = 0x83;
    private static final Set<IpFamily> BOTH_FAMILIES = Set.of(IpFamily.values());

    private final List<Link> links = new ArrayList<>(List.of(link(2, "eth0"), link(3, "eth1")));
    private final List<LocalAddress> addresses = new ArrayList<>(List.of(
            new LocalAddress("lo", LOOPBACK, IpAddress.parse("127.0.0.1"), 8, false),
            new LocalAddress("eth0", UP_BROADCAST, IpAddress.parse("198.51.100.11"), 24, false)));
    private final Map<String, KernelSettings> settings = new HashMap<>(
            Map.of("eth0", new KernelSettings(0, 0, BOTH_FAMILIES), "eth1", new KernelSettings(0, 0, BOTH_FAMILIES)));
    private KernelRoutes routes = new KernelRoutes("eth0", List.of(), Set.of(), Set.of());
    private Set<IpAddress> exclusiveIps = Set.of();
    private Interfaces advertised = Interfaces.ALL;
    private Pool pool = pool("198.51.100.192/26");

    @Test
    void anOrdinaryNodeHasNoFindings() {
        assertEquals(List.of(), analyze());
        settings.put("eth0", new KernelSettings(0, 1, BOTH_FAMILIES));
        assertEquals(List.of(), analyze(), "strict on the interface of the default route");
    }

    @Test
    void theKernelRepliesForAPoolIpOnLoopback() {
        addresses.add(new LocalAddress("lo", LOOPBACK, IpAddress.parse("198.51.100.200"), 32, false));
        assertEquals(List.of("kernel_answers lo"), keys());
        String message = analyze().getFirst().message();
        assertTrue(
                message.contains("on eth0, eth1 for 198.51.100.200 of pool one, because the address is assigned to lo"),
                message);
        assertTrue(message.contains("arp_ignore=1. Otherwise, remove the IP from the pool"), message);
        for (int harmless : new int[] {1, 2, 3, 8}) {
            ignoreArp(harmless);
            assertEquals(List.of(), keys(), "arp_ignore " + harmless);
        }
        ignoreArp(5);
        assertEquals(List.of("kernel_answers lo"), keys(), "a value without meaning");
    }

    @Test
    void theKernelRepliesForAPoolIpOnTheSameInterface() {
        addresses.add(new LocalAddress("eth1", UP_BROADCAST, IpAddress.parse("198.51.100.200"), 32, false));
        for (int ignore : new int[] {0, 1, 2, 3}) {
            ignoreArp(ignore);
            assertEquals(List.of("kernel_answers eth1"), keys(), "arp_ignore " + ignore);
        }
        assertTrue(analyze().getFirst().message().contains("from the pool"));
        ignoreArp(8);
        assertEquals(List.of(), keys());
    }

    @Test
    void kubeProxyWithoutStrictArpIsOneFindingHoweverManyAddresses() {
        for (int i = 192; i < 250; i++) {
            addresses.add(new LocalAddress("kube-ipvs0", NOARP, IpAddress.parse("198.51.100." + i), 32, false));
        }
        assertEquals(List.of("ipvs_without_strict_arp kube-ipvs0"), keys());
        String message = analyze().getFirst().message();
        assertTrue(message.contains("198.51.100.194 of pool one and 55 more"), message);
        assertTrue(message.contains("strictARP"), message);
        ignoreArp(1);
        assertEquals(List.of(), keys());
    }

    @Test
    void anAddressThatNoOtherNodeAnnouncesIsIgnored() {
        pool = pool("198.51.100.0/24");
        assertEquals(List.of("kernel_answers eth0"), keys());

        exclusiveIps = Set.of(IpAddress.parse("198.51.100.11"));
        addresses.add(new LocalAddress("kube-ipvs0", NOARP, IpAddress.parse("198.51.100.11"), 32, false));
        assertEquals(List.of(), keys());

        addresses.add(new LocalAddress("eth0", UP_BROADCAST, IpAddress.parse("198.51.100.12"), 24, false));
        assertEquals(List.of("kernel_answers eth0"), keys());
    }

    @Test
    void theControllerReadsTheIpsOnlyIfTheMessageNamesThemAll() {
        List<String> ips = List.of("198.51.100.200", "198.51.100.201", "198.51.100.202", "198.51.100.203");
        for (int count = 1; count <= ips.size(); count++) {
            addresses.add(new LocalAddress("eth0", UP_BROADCAST, IpAddress.parse(ips.get(count - 1)), 32, false));
            assertEquals(
                    count < ips.size() ? ips.subList(0, count) : List.of(),
                    ProblemFormats.parseLocalAddresses(analyze().getFirst().text()));
        }
    }

    @Test
    void anAddressOutsideAllPoolsIsIgnored() {
        addresses.add(new LocalAddress("lo", LOOPBACK, IpAddress.parse("203.0.113.1"), 32, false));
        assertEquals(List.of(), keys());
    }

    @Test
    void forIpv6TheKernelRepliesOnTheSameInterfaceOnly() {
        pool = pool("2001:db8:100::/64");
        addresses.add(new LocalAddress("lo", LOOPBACK, IpAddress.parse("2001:db8:100::1"), 128, false));
        assertEquals(List.of(), keys());
        addresses.add(new LocalAddress("eth0", UP_BROADCAST, IpAddress.parse("2001:db8:100::2"), 128, false));
        assertEquals(List.of("kernel_answers eth0"), keys());
    }

    @Test
    void strictRpFilterIsReportedIfTheDefaultRouteUsesAnotherInterface() {
        addresses.add(new LocalAddress("eth1", UP_BROADCAST, IpAddress.parse("192.0.2.11"), 24, false));
        pool = pool("192.0.2.192/26");
        settings.put("eth1", new KernelSettings(0, 1, BOTH_FAMILIES));
        assertEquals(List.of("reverse_path_filter eth1"), keys());
        routes = new KernelRoutes("eth1", List.of(), Set.of(), Set.of());
        assertEquals(List.of(), keys());
        routes = KernelRoutes.NONE;
        assertEquals(List.of(), keys(), "there is no default route");
        routes = new KernelRoutes("eth0", List.of(), Set.of(), Set.of());
        settings.put("eth1", new KernelSettings(0, 2, BOTH_FAMILIES));
        assertEquals(List.of(), keys(), "loose");
    }

    @Test
    void aPoolInAnotherSubnetIsAHint() {
        pool = pool("203.0.113.0/24");
        assertEquals(List.of("other_network one"), keys());
        routes = new KernelRoutes(
                "eth0",
                List.of(new KernelRoutes.OnLink("eth0", Cidr.containing(IpAddress.parse("203.0.113.0"), 24))),
                Set.of(),
                Set.of());
        assertEquals(List.of(), keys(), "an on-link route covers the pool");
        advertised = Interfaces.named(Set.of("eth1"));
        assertEquals(List.of("no_address one"), keys());
    }

    @Test
    void rpFilterOnAnInterfaceWithoutAnAddressIsAHintWhereThatInterfaceAnnounces() {
        String risk = "reverse_path_risk IPv4 addresses of pool one";
        links.set(0, AnnouncerFixture.withNetworks(links.getFirst(), "198.51.100.0/24"));
        settings.put("eth1", new KernelSettings(0, 2, BOTH_FAMILIES));
        assertEquals(List.of(), keys(), "a spare port");

        advertised = Interfaces.all(Set.of("eth1"));
        assertEquals(List.of(risk), keys(), "named");
        assertFalse(analyze().getFirst().risk().isWarning());

        advertised = Interfaces.ALL;
        pool = pool("203.0.113.0/24");
        assertEquals(List.of("other_network one", risk), keys(), "in no subnet");

        routes = routes(new KernelRoutes.OnLink("eth1", new Cidr(IpAddress.parse("198.18.0.2"), 32)));
        assertEquals(List.of("other_network one"), keys(), "the interface of a Pod");

        advertised = Interfaces.named(Set.of("eth1"));
        assertEquals(List.of("no_address one", risk), keys());
        settings.put("eth1", new KernelSettings(0, 0, BOTH_FAMILIES));
        assertEquals(List.of("no_address one"), keys(), "no filter");
    }

    @Test
    void aMacvlanInterfaceNeedsAnAddressAndLooseMode() {
        List<String> risk = List.of("reverse_path_risk IPv4 addresses of pool one");
        links.set(0, AnnouncerFixture.withNetworks(links.getFirst(), "198.51.100.0/24"));
        routes = routes(new KernelRoutes.OnLink("eth1", new Cidr(IpAddress.parse("198.51.100.64"), 27)));
        settings.put("eth1", new KernelSettings(0, 2, BOTH_FAMILIES));
        assertEquals(risk, keys());

        addresses.add(new LocalAddress("eth1", UP_BROADCAST, IpAddress.parse("198.51.100.12"), 32, false));
        assertEquals(List.of(), keys());
        settings.put("eth1", new KernelSettings(0, 1, BOTH_FAMILIES));
        assertEquals(risk, keys());
    }

    @Test
    void aLinkLocalRouteDoesNotCount() {
        routes = routes(new KernelRoutes.OnLink("eth1", new Cidr(IpAddress.parse("169.254.0.0"), 16)));
        assertEquals(Set.of("eth0"), routes.interfaces(IpFamily.IPV4));
    }

    @Test
    void oneInterfaceDoesNotHideAnother() {
        links.add(link(4, "eth1.20"));
        pool = pool("203.0.113.0/24");
        settings.put("eth1", new KernelSettings(0, 2, BOTH_FAMILIES));
        settings.put("eth1.20", new KernelSettings(0, 2, BOTH_FAMILIES));
        assertTrue(analyze().getLast().text().endsWith("This also affects eth1.20"), analyze()::toString);
    }

    @Test
    void theAdviceToListInterfacesCoversTheOtherPoolsAndNodes() {
        String longestName = "enx02005e100003";
        links.set(1, link(3, longestName));
        pool = pool("203.0.113.0/24");
        settings.put(longestName, new KernelSettings(0, 2, BOTH_FAMILIES));
        String remedy = analyze().getLast().remedy();
        assertTrue(remedy.contains("in the L2Advertisement, for all of its pools and nodes"), remedy);
        assertTrue(remedy.length() <= 500, "a node's report truncates a longer fix: " + remedy.length());
        assertFalse(remedy.contains("all.rp_filter"), "that fix needs its precondition: " + remedy);

        advertised = Interfaces.named(Set.of(longestName));
        String named = analyze().getLast().remedy();
        assertTrue(named.startsWith("If connections fail, give it an address"), named);
        assertTrue(named.contains("all.rp_filter to 0. First copy the value of all"), named);
        assertTrue(named.length() <= 500, "a node's report truncates a longer fix: " + named.length());
    }

    @Test
    void strictRpFilterOutsideThePoolsSubnetIsAHint() {
        addresses.add(new LocalAddress("eth1", UP_BROADCAST, IpAddress.parse("192.0.2.11"), 24, false));
        pool = pool("203.0.113.0/24");
        settings.put("eth1", new KernelSettings(0, 1, BOTH_FAMILIES));
        assertEquals(List.of("other_network one"), keys(), "it may be a storage network");
        advertised = Interfaces.named(Set.of("eth1"));
        assertEquals(List.of("other_network one", "reverse_path_risk IPv4 addresses of pool one"), keys());
    }

    @Test
    void disabledForwardingIsAHintOnTheInterfacesOfThePool() {
        routes = routes(
                new KernelRoutes.OnLink("cni0", Cidr.containing(IpAddress.parse("198.18.0.0"), 24)),
                new KernelRoutes.OnLink("cni0", Cidr.containing(IpAddress.parse("fe80::"), 64)));
        settings.put("eth1", new KernelSettings(0, 0, Set.of()));
        assertEquals(List.of(), keys(), "another network");

        settings.put("eth0", new KernelSettings(0, 0, Set.of()));
        assertEquals(List.of("forwarding_disabled IPv4 addresses of pool one"), keys());
        assertFalse(analyze().getFirst().risk().isWarning());
        assertTrue(
                analyze().getFirst().message().contains("net.ipv4.ip_forward=1 and net.ipv4.conf.eth0.forwarding=1"));

        pool = pool("2001:db8::/120");
        assertEquals(List.of(), keys(), "no Pod has an IPv6 address");
        routes = routes(new KernelRoutes.OnLink("cni0", Cidr.containing(IpAddress.parse("2001:db8:1::"), 64)));
        assertEquals(List.of("forwarding_disabled IPv6 addresses of pool one"), keys());
        assertTrue(analyze().getFirst().message().contains("set net.ipv6.conf.all.forwarding=1"));
    }

    private static KernelRoutes routes(KernelRoutes.OnLink... onLink) {
        return new KernelRoutes("eth0", List.of(onLink), Set.of(), Set.of());
    }

    @Test
    void missingInterfacesAreIgnored() {
        advertised = Interfaces.named(Set.of("eth7", "nowhere"));
        assertEquals(List.of(), keys());
    }

    @Test
    void theIpv4RoutingTableIsParsed() {
        List<String> lines = List.of(
                "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
                "eth1\t00000000\t016433C6\t0003\t0\t0\t200\t00000000\t0\t0\t0",
                "eth0\t00000000\t016433C6\t0003\t0\t0\t100\t00000000\t0\t0\t0",
                "eth0\t006433C6\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0",
                "eth1\t000200C0\t026433C6\t0003\t0\t0\t0\t00FFFFFF\t0\t0\t0",
                "*\t007100CB\t00000000\t0201\t0\t0\t0\t00FFFFFF\t0\t0\t0",
                "*\t090200C0\t00000000\t0005\t0\t0\t0\tFFFFFFFF\t0\t0\t0",
                "broken",
                "eth0\tzz\t0\t0001\t0\t0\tx\ty\t0\t0\t0");
        assertEquals(
                new KernelRoutes(
                        "eth0",
                        List.of(
                                new KernelRoutes.OnLink("eth1", new Cidr(IpAddress.parse("198.51.100.1"), 32)),
                                new KernelRoutes.OnLink("eth0", new Cidr(IpAddress.parse("198.51.100.1"), 32)),
                                new KernelRoutes.OnLink("eth0", Cidr.containing(IpAddress.parse("198.51.100.0"), 24)),
                                new KernelRoutes.OnLink("eth1", new Cidr(IpAddress.parse("198.51.100.2"), 32))),
                        Set.of(IpAddress.parse("198.51.100.1"), IpAddress.parse("198.51.100.2")),
                        Set.of(IpAddress.parse("198.51.100.1")),
                        Set.of(new KernelRoutes.OnLink("eth1", new Cidr(IpAddress.parse("198.51.100.1"), 32)))),
                KernelRoutes.parse(lines, ByteOrder.LITTLE_ENDIAN));
        assertEquals(
                "eth0",
                KernelRoutes.parse(List.of("eth0 00000000 C6336401 0003 0 0 0 00000000 0 0 0"), ByteOrder.BIG_ENDIAN)
                        .defaultInterface());
    }

    @Test
    void ipv6PrefixesAndGatewaysAreOnTheLink() {
        String line = "%s %s " + "0".repeat(32) + " 00 %s 00000400 00000001 00000000 %s %s";
        String none = "0".repeat(32);
        KernelRoutes parsed = KernelRoutes.NONE.withIpv6(List.of(
                line.formatted("20010db8000100000000000000000000", "40", none, "00000001", "eth0"),
                line.formatted(none, "00", "20010db8000200000000000000000001", "00000003", "eth1"),
                line.formatted("20010db8000300000000000000000000", "40", none, "00200200", "lo"),
                line.formatted(none, "00", none, "00000001", "tun0"),
                line.formatted("zz", "40", none, "00000001", "eth0"),
                line.formatted(
                        "20010db8000400000000000000000000",
                        "40",
                        "20010db8000200000000000000000004",
                        "00000003",
                        "eth1"),
                "broken"));
        assertEquals(Set.of(IpAddress.parse("2001:db8:2::1")), parsed.defaultGateways());
        assertEquals(
                List.of(Set.of("eth0"), Set.of("eth1"), Set.of(), Set.of()),
                Stream.of("2001:db8:1::9", "2001:db8:2::1", "2001:db8:2::2", "2001:db8:3::1")
                        .map(ip -> parsed.interfacesOnLinkWith(IpAddress.parse(ip)))
                        .toList());
    }

    @Test
    void anIpIsOutsideItsSubnetIfOnlyOtherNodesAreInThatSubnet() {
        Map<String, List<IpAddress>> announced = Map.of(
                "shop/web", List.of(IpAddress.parse("198.51.100.200"), IpAddress.parse("2001:db8:7::77")),
                "shop/routed", List.of(IpAddress.parse("203.0.113.1")));
        Cidr subnet = new Cidr(IpAddress.parse("2001:db8:7::"), 64);
        Map<NetworkDigest, String> others = Map.of(NetworkDigest.containing(subnet.base(), 64), "node-b");
        List<Finding> findings = SubnetCheck.check("node-a", announced, others, KernelRoutes.NONE);
        assertEquals(
                List.of("outside_subnet shop/web"),
                findings.stream().map(Finding::key).toList());
        assertTrue(findings.getFirst().message().contains("2001:db8:7::77 but is not in its subnet 2001:db8:7::/64"));
        assertEquals(
                List.of(),
                SubnetCheck.check(
                        "node-a",
                        announced,
                        others,
                        new KernelRoutes("", List.of(new KernelRoutes.OnLink("eth0", subnet)), Set.of(), Set.of())));
    }

    private void ignoreArp(int value) {
        settings.replaceAll((_, before) -> new KernelSettings(value, before.rpFilter(), BOTH_FAMILIES));
    }

    private List<String> keys() {
        return analyze().stream().map(Finding::key).toList();
    }

    private List<Finding> analyze() {
        return DataPathAnalyzer.analyze(new NetworkSnapshot(
                links,
                addresses,
                exclusiveIps,
                settings,
                routes,
                List.of(new AdvertisedPool(pool, Optional.of(advertised)))));
    }

    private static Pool pool(String cidr) {
        String[] parts = cidr.split("/");
        Cidr block = Cidr.containing(IpAddress.parse(parts[0]), Integer.parseInt(parts[1]));
        return new Pool("one", Map.of(), List.of(block.range()), true, false, Optional.empty());
    }

    private static Link link(int index, String name) {
        return new Link(
                index,
                name,
                new MacAddress(0x0200_5e10_0000L + index),
                UP_BROADCAST,
                true,
                false,
                true,
                Optional.of(IpAddress.parse("fe80::" + index)),
                Set.of());
    }
}
