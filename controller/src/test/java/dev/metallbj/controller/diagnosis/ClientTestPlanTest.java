package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.model.ClientNetworks;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.Severity;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Pins the lines that released plugins read. */
class ClientTestPlanTest {
    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestService web = cluster.service("web").on("a");

    @Test
    void listsTheMacsOfAllNodesAndEachIp() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        web.ports = List.of("80/TCP", "443/UDP");
        assertEquals(new TestCluster.Output(0, """
                service shop/web
                mac 02:00:00:00:00:0a a
                mac 02:00:00:00:00:0b b
                mac 02:00:00:00:00:0c c
                ip 198.18.0.1 80/TCP,443/UDP a 02:00:00:00:00:0a passed announced by a
                ip 2001:db8::1 80/TCP,443/UDP a 02:00:00:00:00:0a passed announced by a
                """), cluster.run("/test?service=shop/web"));
    }

    @Test
    void aSharedIpHasThePortsOfAllItsServices() {
        TestCluster.TestService admin = cluster.service("admin");
        admin.addresses = web.addresses;
        admin.ports = List.of("81/TCP");
        admin.endpoints = Set.of();

        cluster.run("/test?address=198.18.0.1").assertHas(0, "ip 198.18.0.1 80/TCP,81/TCP a ");
        cluster.run("/test?service=shop/admin").assertHas(0, "ip 198.18.0.1 81/TCP - - failed not announced\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | a   | 1 | one-path node-local
            false | b   | 1 | one-path
            false | a   | 2 | node-local
            false | b   | 2 | ''
            false | a b | 1 | ''
            true  | a b | 1 | one-path node-local
            true  | a b | 2 | node-local
            """)
    void describesWhereTheConnectionsGo(boolean isLocal, String nodes, int podsPerNode, String kinds) {
        web.isLocal = isLocal;
        web.endpoints = Set.of(nodes.split(" "));
        web.podsPerNode = podsPerNode;
        web.ports = List.of("22/TCP", "2222/TCP");
        assertEquals(
                Stream.of(kinds.split(" "))
                        .filter(kind -> !kind.isEmpty())
                        .map(kind -> kind + " 198.18.0.1 22/TCP,2222/TCP")
                        .toList(),
                pathLines("service=shop/web"));
    }

    @Test
    void withBgpSeveralNodesLeadToOnePod() {
        cluster.advertisements = List.of();
        cluster.peer("tor", IpFamily.IPV4);
        cluster.bgpAdvertisements.add(
                new Advertisement("all", Set.of("home"), List.of(), List.of(), Set.of(), 32, 128, 0, 0, List.of()));
        for (String node : List.of("a", "b")) {
            cluster.sessions.put(
                    node,
                    List.of(new BgpState.Session(node, "tor", "198.51.100.1", "Established", "", 1, cluster.now, "")));
        }
        web.announcements = List.of();
        web.routedBy("a", "b");
        web.endpoints = Set.of("a");
        assertEquals(List.of("one-pod 198.18.0.1 80/TCP"), pathLines("service=shop/web"));

        web.local("a", "b");
        assertEquals(List.of("node-local 198.18.0.1 80/TCP"), pathLines("service=shop/web"));
    }

    @Test
    void eachServiceOfASharedIpHasItsOwnPaths() {
        TestCluster.TestService ssh = cluster.service("ssh").on("a");
        ssh.addresses = web.addresses;
        ssh.ports = List.of("22/TCP");
        ssh.endpoints = Set.of("b");
        assertEquals(List.of("one-path 198.18.0.1 22/TCP"), pathLines("address=198.18.0.1"));
    }

    @Test
    void unknownEndpointsMayBeAnywhere() {
        web.local("a");
        cluster.isWatched = false;
        assertEquals(List.of(), pathLines("service=shop/web"));
    }

    private List<String> pathLines(String target) {
        TestCluster.Output plan = cluster.run("/test?" + target);
        plan.assertHas(0, "ip 198.18.0.1 ");
        return plan.text()
                .lines()
                .filter(line -> line.startsWith("one-") || line.startsWith("node-local"))
                .toList();
    }

    @Test
    void onlyAnIpOutsideTheNodesSubnetsHasTheNote() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        var subnet = NetworkDigest.containing(IpAddress.parse("2001:db8::"), 64);
        cluster.reports.values().forEach(report -> report.networks = List.of(subnet));

        String note = "not-on-link 198.18.0.1 IPs of pool \"home\" are in no node's subnet, so clients need a route to"
                + " them unless they are in the pool's subnet themselves.";
        for (String target : List.of("service=shop/web", "address=198.18.0.1")) {
            var lines = cluster.run("/test?" + target).text().lines();
            assertEquals(
                    List.of(note),
                    lines.filter(line -> line.startsWith("not-on-link")).toList());
        }
    }

    @Test
    void aSparePortIsListedOnlyForTheIpsThatItAnnounces() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        web.announcements = List.of(new OnDemandState.Announcement("a", List.of(), TestCluster.START));
        cluster.report("a").otherLinks.put("eth1", true);
        cluster.report("a").subnets.put("eth0", Set.of(Cidr.containing(IpAddress.parse("198.18.0.0"), 24)));
        String both = " 80/TCP a 02:00:00:00:00:0a,02:00:00:00:01:0a passed";
        // Before 0.8.7, a speaker replies on a spare port, and does not report it.
        cluster.run("/test?service=shop/web").assertHas(0, "ip 198.18.0.1" + both);

        cluster.reportProblem("a", Severity.HINT, "SparePort", "eth1", "no address");
        cluster.run("/test?service=shop/web")
                .assertHas(0, "ip 198.18.0.1 80/TCP a 02:00:00:00:00:0a passed", "ip 2001:db8::1" + both);
    }

    @Test
    void aSilentPortHasALineWithTheFixForItsAddress() {
        addSparePort();
        assertEquals(
                List.of(
                        "silent-port 198.18.0.1 On a, eth1 does not announce the IP, because rp_filter would drop its"
                                + " packets there and another interface is in its subnet. If clients reach the nodes through"
                                + " eth1, set net.ipv4.conf.eth1.rp_filter and net.ipv4.conf.all.rp_filter to 0 on each node."
                                + " First copy the value of all to default and to each other interface with a lower rp_filter,"
                                + " or one may become strict and drop another pool's packets."
                                + " If eBPF or Open vSwitch handles that interface, add an L2Advertisement that names it instead."),
                silentPortLines());

        addSparePort("eth0.20");
        cluster.report("a").subnets.put("eth0.20", subnet("203.0.113.0"));
        assertEquals(2, silentPortLines().size());
        cluster.run("/test?service=shop/web").assertHas(0, "set net.ipv4.conf.eth0/20.rp_filter=2 on each node");
    }

    @Test
    void aSparePortIsNotSilentInItsOwnSubnet() {
        addSparePort();
        cluster.report("a").subnets.put("eth1", subnet("198.18.0.0"));
        assertEquals(List.of(), silentPortLines());
    }

    @Test
    void aSparePortIsNotSilentWhileTheInterfaceInTheSubnetHasFailed() {
        addSparePort();
        cluster.reportProblem("a", true, "InterfaceUnreachable", "eth0", "silent");
        assertFalse(isSparePort());
    }

    @Test
    void aSparePortIsNotSilentIfAnAdvertisementNamesIt() {
        addSparePort();
        cluster.advertisements = List.of(
                TestCluster.advertisement("all", List.of(), List.of(), List.of()),
                TestCluster.advertisement("one", List.of(), List.of(), List.of("eth1")));
        assertEquals(List.of(), silentPortLines());
    }

    @Test
    void aSparePortThatIsNotAllowedHasNoLine() {
        addSparePort();
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("eth0")));
        web.announcements = List.of(new OnDemandState.Announcement("a", List.of("eth0"), TestCluster.START));
        assertEquals(List.of(), silentPortLines());
    }

    private void addSparePort() {
        web.announcements = List.of(new OnDemandState.Announcement("a", List.of(), TestCluster.START));
        cluster.report("a").subnets.put("eth0", subnet("198.18.0.0"));
        addSparePort("eth1");
        assertTrue(isSparePort());
        assertEquals(1, silentPortLines().size());
    }

    private void addSparePort(String name) {
        cluster.report("a").otherLinks.put(name, true);
        cluster.reportProblem("a", Severity.HINT, "SparePort", name, "filtered");
    }

    private boolean isSparePort() {
        return ClientNetworks.isSparePort(cluster.cached(), "a", "eth1", IpAddress.parse("198.18.0.1"), List.of());
    }

    private static Set<Cidr> subnet(String base) {
        return Set.of(Cidr.containing(IpAddress.parse(base), 24));
    }

    private List<String> silentPortLines() {
        return cluster.run("/test?service=shop/web")
                .text()
                .lines()
                .filter(line -> line.startsWith("silent-port"))
                .toList();
    }

    @Test
    void theKernelSettingsOfTheAnnouncingNodeAreOnlyNotes() {
        cluster.reportProblem("a", Severity.HINT, "ForwardingDisabled", "IPv4 addresses of pool home", "it is 0");
        cluster.reportProblem("a", Severity.HINT, "ForwardingDisabled", "IPv4 addresses of pool other", "another pool");
        cluster.reportProblem("b", Severity.HINT, "ReversePathRisk", "IPv4 addresses of pool home", "another node");
        cluster.reportProblem("b", Severity.HINT, "PoolOfOtherNetwork", "home", "a hint without a code");

        assertEquals(
                List.of("may-drop 198.18.0.1 On a, it is 0. Do that."),
                cluster.run("/test?service=shop/web")
                        .text()
                        .lines()
                        .filter(line -> line.startsWith("may-drop"))
                        .toList());
        TestCluster.Output doctor = cluster.run("/doctor");
        doctor.assertHas(
                0, "No problems found", "IP forwarding is disabled on a", "rp_filter may drop client packets on b");
        assertFalse(doctor.text().contains("a hint without a code"));
    }

    @Test
    void anUnknownStateIsNoFailure() {
        web.announcements = List.of();
        cluster.run("/test?service=shop/web").assertHas(0, "80/TCP - - warning ");
    }

    @Test
    void explainsWhyThereIsNothingToTest() {
        cluster.pending("new", "NoPools", "there is no pool");
        cluster.run("/test?service=shop/new").assertHas(1, "none shop/new is pending. there is no pool.");
        cluster.run("/test?address=198.18.0.9").assertHas(1, "error: No Service has 198.18.0.9");
    }
}
