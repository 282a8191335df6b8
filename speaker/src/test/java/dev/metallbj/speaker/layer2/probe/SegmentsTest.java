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
import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import dev.metallbj.speaker.netlink.Gateways;
import dev.metallbj.speaker.netlink.Link;
import dev.metallbj.speaker.netlink.Links;
import dev.metallbj.speaker.netlink.ReversePathFilter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the MAC address with which a stand-in replies on eth1, for a node whose eth1 is a spare port. */
class SegmentsTest {
    private static final IpAddress IP = IpAddress.parse("192.0.2.77");
    private static final MacAddress PEER_ETH0 = MacAddress.parse("02:00:5e:20:00:02");
    private static final MacAddress PEER_ETH1 = MacAddress.parse("02:00:5e:20:00:03");
    private static final Link ETH0 = withNetworks(link(2, "eth0", "02:00:5e:10:00:02"), "192.0.2.0/24");
    private static final Link ETH1 = link(3, "eth1", "02:00:5e:10:00:03");

    private final Segments segments = new Segments("node-1", _ -> List.of());
    private int rpFilter = 2;

    @Test
    void theInterfaceInTheSubnetReplacesASparePort() {
        follow(Map.of(), false, ETH1);
        assertEquals(PEER_ETH0, clientMac(IP, Interfaces.ALL));
        follow(Map.of(), false, ETH0, withNetworks(ETH1, "203.0.113.0/24"));
        assertEquals(PEER_ETH0, clientMac(IP, Interfaces.ALL));
    }

    @Test
    void otherIpsAndNamedInterfacesKeepThePort() {
        follow(Map.of(), false, ETH0, ETH1);
        assertEquals(PEER_ETH1, clientMac(IpAddress.parse("203.0.113.77"), Interfaces.ALL));
        assertEquals(PEER_ETH1, clientMac(IpAddress.parse("2001:db8::77"), Interfaces.ALL));
        assertEquals(PEER_ETH1, clientMac(IP, Interfaces.all(Set.of("eth1"))));
    }

    @Test
    void aMacvlanInterfaceKeepsItsCounterpart() {
        follow(Map.of(IpAddress.parse("192.0.2.12"), "eth1"), false, ETH0, ETH1);
        assertEquals(PEER_ETH1, clientMac(IP, Interfaces.ALL));
    }

    @Test
    void aVlanWithoutAddressesOrAFilterKeepsItsCounterpart() {
        rpFilter = 0;
        follow(Map.of(), false, ETH0, ETH1);
        assertEquals(PEER_ETH1, clientMac(IP, Interfaces.ALL));
    }

    @Test
    void aStoragePortIsReplacedOnlyInStrictMode() {
        IpAddress storage = IpAddress.parse("203.0.113.77");
        List<MemberMeta.Interface> remote = List.of(
                remote("eth0", PEER_ETH0, List.of(NetworkDigest.containing(IP, 24)), false),
                remote("eth1", PEER_ETH1, List.of(NetworkDigest.containing(storage, 24)), false));
        Link eth1 = withNetworks(ETH1, "203.0.113.0/24");
        follow(remote, Map.of(), ETH0, eth1);
        assertEquals(PEER_ETH1, clientMac(IP, Interfaces.ALL));

        rpFilter = 1;
        follow(remote, Map.of(), ETH0, eth1);
        assertEquals(PEER_ETH0, clientMac(IP, Interfaces.ALL));
        assertEquals(PEER_ETH1, clientMac(storage, Interfaces.ALL));
    }

    @Test
    void aPortInTheIpsSubnetIsNotReplacedByAnotherOne() {
        rpFilter = 1;
        follow(
                List.of(
                        remote("eth0", PEER_ETH0, List.of(NetworkDigest.containing(IP, 24)), false),
                        remote("eth1", PEER_ETH1, List.of(NetworkDigest.containing(IP, 25)), false)),
                Map.of(),
                ETH0,
                withNetworks(ETH1, "192.0.2.0/25"));
        assertEquals(PEER_ETH1, clientMac(IP, Interfaces.ALL));
    }

    @Test
    void aFailedInterfaceReplacesNothing() {
        follow(Map.of(), true, ETH0, ETH1);
        assertEquals(PEER_ETH1, clientMac(IP, Interfaces.ALL));
        assertTrue(segments.sparePorts(Set.of()).excludes("eth1", IP, Interfaces.ALL));
        assertFalse(segments.sparePorts(Set.of("eth0")).excludes("eth1", IP, Interfaces.ALL));
    }

    @Test
    void aSparePortWithAnIpv6SubnetAndALowerIndexIsNotTheCounterpartOfTheMainInterface() {
        NetworkDigest ipv6 = NetworkDigest.containing(IpAddress.parse("2001:db8::"), 64);
        follow(
                List.of(
                        remote("eth1", PEER_ETH1, List.of(ipv6), false),
                        remote("eth0", PEER_ETH0, List.of(NetworkDigest.containing(IP, 24), ipv6), false)),
                Map.of(),
                withNetworks(ETH0, "192.0.2.0/24", "2001:db8::/64"),
                withNetworks(ETH1, "2001:db8::/64"));

        assertEquals(Optional.of(PEER_ETH0), segments.mac("node-2", "eth0"));
        assertEquals(Optional.of(PEER_ETH0), segments.clientMac("node-2", "eth0", IP, Interfaces.all(Set.of("eth0"))));
    }

    private MacAddress clientMac(IpAddress ip, Interfaces allowed) {
        return segments.clientMac("node-2", "eth1", ip, allowed).orElseThrow();
    }

    private void follow(Map<IpAddress, String> addresses, boolean hasPeerFailed, Link... links) {
        List<MemberMeta.Interface> remote = List.of(
                remote("eth0", PEER_ETH0, List.of(NetworkDigest.containing(IP, 24)), hasPeerFailed),
                remote("eth1", PEER_ETH1, List.of(), false));
        follow(remote, addresses, links);
    }

    private void follow(List<MemberMeta.Interface> remote, Map<IpAddress, String> addresses, Link... links) {
        int rules = RuleNegotiation.NEWEST;
        var meta = new MemberMeta(rules, rules, false, remote, false);
        var peer = new GroupSnapshot.Peer(GroupSnapshot.Status.ALIVE, Optional.of(meta), 0, 0);
        segments.follow(
                new GroupSnapshot(GroupSnapshot.Phase.JOINED, 0, Map.of("node-2", peer), 0, 0),
                new OpenInterfaces(Map.of(IpFamily.IPV4, List.of(links))),
                new Links(List.of(links), addresses),
                new Gateways(Map.of(), Set.of(), Set.of(), new ReversePathFilter(Map.of(), rpFilter, Map.of())));
    }

    private static MemberMeta.Interface remote(
            String name, MacAddress mac, List<NetworkDigest> subnets, boolean hasFailed) {
        var reach = new MemberMeta.Reach(Set.of(IpFamily.values()), subnets);
        return new MemberMeta.Interface(name, mac, Optional.of(reach), Optional.empty(), hasFailed);
    }
}
