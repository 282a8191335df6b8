package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.controller.diagnosis.model.UnreachableIps;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every node has eth0 on a management network, and eth1 on the network of the clients and the pool. */
class ClientNetworkTest {
    private static final String WHY = "/why?service=shop/web";

    private final TestCluster cluster = new TestCluster();
    private final TestCluster.TestService web = cluster.service("web");

    ClientNetworkTest() {
        cluster.reports.values().forEach(report -> {
            report.networks = List.of(NetworkDigest.containing(IpAddress.parse("192.0.2.0"), 24));
            report.otherLinks.put("eth1", true);
            report.subnets.put("eth1", Set.of(Cidr.containing(IpAddress.parse("198.18.0.0"), 16)));
        });
        announce("a");
    }

    private void announce(String node, String... interfaces) {
        web.announcements = List.of(new OnDemandState.Announcement(node, List.of(interfaces), TestCluster.START));
    }

    private void loseCarrier(String... nodes) {
        Stream.of(nodes).forEach(node -> cluster.report(node).otherLinks.put("eth1", false));
    }

    private void detach(String node) {
        cluster.report(node).otherLinks.clear();
        cluster.report(node).subnets.clear();
    }

    private void reportUnreachable(String name, String... nodes) {
        Stream.of(nodes).forEach(node -> cluster.reportProblem(node, true, "InterfaceUnreachable", name, "silent"));
    }

    private void assertOutage(String problem, String cause) {
        cluster.run("/status").assertHas(1, "0 of 1 IP announced");
        cluster.waitForGracePeriod();
        assertEquals(List.of(problem), cluster.problems());
        assertFalse(cluster.notes().contains("not-on-link/home"));
        cluster.run(WHY).assertHas(1, "shop/web is not announced.", "1 Service is not announced: " + cause);
        assertEquals(Set.of("198.18.0.1"), UnreachableIps.find(cluster.cached()).ips());
    }

    private void assertReachable(String... problems) {
        cluster.waitForGracePeriod();
        assertEquals(List.of(problems), cluster.problems());
        cluster.run("/status").assertHas(0, "1 of 1 IP announced");
        cluster.run(WHY).assertHas(0);
        assertEquals(Set.of(), UnreachableIps.find(cluster.cached()).ips());
    }

    private List<Level> nodeLevels() {
        return cluster.overview("").nodes().stream().map(NodeRow::level).toList();
    }

    @Test
    void noCarrierOnAnyNodeIsOneOutage() {
        assertReachable();
        loseCarrier("a", "b", "c");
        assertOutage("error interface-down/eth1", "Interface eth1 of a, b and c is down or has no carrier.");
        assertEquals(List.of(Level.ERROR, Level.ERROR, Level.ERROR), nodeLevels());
    }

    @Test
    void noCarrierOnOneNodeIsAnOutageOnlyIfNoOtherCanTakeOver() {
        loseCarrier("a");
        announce("b");
        assertReachable("warning interface-down/eth1");
        assertEquals(List.of(Level.WARNING, Level.OK, Level.OK), nodeLevels());

        web.local("a");
        announce("a");
        assertOutage("error interface-down/eth1", "Interface eth1 of a is down");
        assertTrue(UnreachableIps.find(cluster.cached()).dependsOnEndpoints());
    }

    @Test
    void aRemovedInterfaceIsStillNeeded() {
        cluster.reports.values().forEach(report -> report.otherLinks.clear());
        assertOutage("error interface-down/eth1/removed", "Interface eth1 of a, b and c no longer exists.");
    }

    @Test
    void anInterfaceThatPassesNothingIsAnOutageOnlyIfAnIpNeedsIt() {
        cluster.report("a").otherLinks.put("storage", true);
        reportUnreachable("storage", "a");
        assertReachable("warning interface-unreachable/storage");

        cluster.report("a").problems.clear();
        reportUnreachable("eth1", "a", "b", "c");
        assertOutage("error interface-unreachable/eth1", "Interface eth1 of a, b and c has carrier, but no other host");
    }

    @Test
    void aSecondInterfaceInTheSubnetIsEnough() {
        loseCarrier("a");
        cluster.report("a").otherLinks.put("wlan0", true);
        cluster.report("a").subnets.put("wlan0", Set.of(Cidr.containing(IpAddress.parse("198.18.0.0"), 24)));
        assertReachable();
    }

    @Test
    void aRoutedPoolNeedsAnyAllowedInterface() {
        cluster.reports.values().forEach(report -> report.subnets.clear());
        loseCarrier("b");
        reportUnreachable("eth1", "a", "c");
        assertReachable("warning interface-unreachable/eth1");

        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("eth1")));
        announce("a", "eth1");
        cluster.waitForGracePeriod();
        assertEquals(List.of("error interface-unreachable/eth1"), cluster.problems());
        assertEquals(Set.of("198.18.0.1"), UnreachableIps.find(cluster.cached()).ips());
    }

    @Test
    void aNodeOutsideTheSubnetIsOneErrorUnlessItHasAnInterfaceWithoutAnAddress() {
        web.local("a");
        detach("a");
        cluster.reportProblem("a", false, "AnnouncedOutsideSubnet", "shop/web", "not in its subnet");
        assertOutage("error announced-outside-subnet/a", "node a was elected, but only other nodes have an interface");

        cluster.report("a").otherLinks.put("br-ext", true);
        assertReachable("warning AnnouncedOutsideSubnet/shop/web/a");
    }

    @Test
    void anAdvertisementForTheOtherNetworkNamesTheRightInterface() {
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("eth0")));
        announce("a", "eth0");
        assertOutage("error no-interface/198.18.0.0/16", "the subnet 198.18.0.0/16 is on interface eth1");
    }

    /** The interface in the subnet may be a local bridge, and the allowed one the clients' VLAN. */
    @Test
    void anAllowedInterfaceWithoutAnAddressCountsIfTheOneInTheSubnetIsNotAllowed() {
        cluster.reports.values().forEach(report -> report.otherLinks.put("vlan20", true));
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("vlan20")));
        announce("a", "vlan20");
        assertReachable();
        String note = "are announced only on vlan20, but their subnet 198.18.0.0/16 is on eth1";
        for (String command : List.of("/doctor", WHY, "/test?service=shop/web")) {
            cluster.run(command).assertHas(0, note, "add eth1 to spec.interfaces of L2Advertisement \"all\"");
        }

        cluster.advertisements =
                List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("eth1", "vlan20")));
        announce("a", "eth1", "vlan20");
        assertEquals(List.of(), cluster.notes());
    }

    @Test
    void aBgpRouteMakesTheLostCarrierAWarning() {
        loseCarrier("a", "b", "c");
        web.routedBy("a", "b");
        cluster.waitForGracePeriod();
        assertEquals(List.of("warning interface-down/eth1"), cluster.problems());
    }

    @Test
    void aNodeWithAStandInStillReachesTheClients() {
        loseCarrier("b", "c");
        cluster.speaker("a", false, cluster.now, "ContainerCreating");
        cluster.report("b").standInFor = Set.of("a");
        assertReachable("warning interface-down/eth1");
    }

    @Test
    void aFailedAntiSpoofingCheckNamesTheVlanUnlessOrdinaryFramesPass() {
        cluster.reportProblem("a", false, "FramesBlocked", "eth1", "the switch drops frames");
        assertFalse(cluster.run("/doctor").text().contains("VLAN"));

        cluster.report("a").subnets.put("eth1", Set.of());
        cluster.run("/doctor")
                .assertHas(1, "Either the interface's VLAN passes nothing", "check the VLAN before the filter");

        cluster.reportProblem("b", false, "InterfaceSilent", "eth1", "no other host has replied");
        assertEquals(List.of("warning interface-unreachable/eth1/silent"), cluster.problems());
    }
}
