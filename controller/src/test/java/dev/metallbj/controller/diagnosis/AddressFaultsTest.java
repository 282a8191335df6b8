package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.TestCluster.TestService;
import dev.metallbj.controller.diagnosis.snapshot.IgnoredRequests;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the diagnosis of IPs that a Service cannot use, and that a fix states its effect on working Services. */
class AddressFaultsTest {
    private static final String WHY = "/why?service=shop/web";

    private final TestCluster cluster = new TestCluster();
    private final TestService web = cluster.service("web").on("a");

    @Test
    void aGatewayInAPoolIsAWarningUntilAServiceHasIt() {
        cluster.reportProblem("b", false, "GatewayAddress", "198.18.0.254", "this IP is a gateway");
        assertEquals(List.of("warning gateway-address/198.18.0.254"), cluster.problems());
        cluster.run(WHY).assertHas(0, "is announced by a");

        web.addresses = List.of("198.18.0.254");
        web.announcements = List.of();
        assertEquals(List.of("error gateway-address/198.18.0.254"), cluster.problems());
        cluster.run(WHY)
                .assertHas(1, "198.18.0.254 in pool \"home\" is the gateway of b, so speakers do not announce it");
    }

    @Test
    void aFixPointsToTheChartValuesOnlyIfTheyDefineThePool() {
        web.addresses = List.of("198.18.0.254");
        web.announcements = List.of();
        cluster.reportProblem("b", false, "GatewayAddress", "198.18.0.254", "this IP is a gateway");
        cluster.valuesObjects = List.of("L2Advertisement home");
        assertFalse(cluster.run("/doctor").text().contains("values"));
        cluster.valuesObjects = List.of("IPAddressPool home", "L2Advertisement home");
        for (String path : List.of("/doctor", WHY)) {
            cluster.run(path).assertHas(1, "To change IPAddressPool home, edit the chart values");
        }
    }

    @Test
    void theOtherIpOfADualStackServiceStaysAnnounced() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        cluster.reportProblem("a", false, "GatewayAddress", "2001:db8::1", "this IP is a gateway");
        cluster.run("/doctor").assertHas(1, "1 of 2 IPs announced", "1 Service is not fully announced: 2001:db8::1");
    }

    @Test
    void theAnycastAddressExplainsTheRepliesOfOtherNodes() {
        web.addresses = List.of("2001:db8::");
        cluster.reports
                .values()
                .forEach(report ->
                        report.networks = List.of(NetworkDigest.containing(IpAddress.parse("2001:db8::"), 64)));
        cluster.reportProblem("a", true, "DuplicateAnswer", "2001:db8::", "the kernel of node b also replies");
        cluster.reportProblem("a", true, "AddressConflict", "2001:db8::", "");

        assertEquals(List.of("warning network-address/2001:db8::"), cluster.problems());
        cluster.run(WHY).assertHas(0, "the Subnet-Router anycast address of the nodes' subnet 2001:db8::/64");
    }

    @Test
    void anExternalIpIsAProblemUnlessItIsAnnouncedAndItsPortsAreFree() {
        TestService other = cluster.service("other").on("b");
        setExternalIp("198.18.0.210");
        assertEquals(List.of("warning external-ip/shop/web/198.18.0.210"), cluster.problems());
        cluster.run(WHY).assertHas(0, "No speaker announces it", "The Service then loses 198.18.0.1");

        setExternalIp(other.addresses.getFirst());
        cluster.run("/doctor").assertHas(1, "It is assigned to shop/other, which uses the same port");
        assertFalse(cluster.run("/doctor").text().contains("share this one"));
        other.ports = List.of("53/UDP");
        cluster.run("/doctor")
                .assertHas(0, "No problems found.\nNOTE", "is announced only for that Service", "share this one");

        for (String harmless : List.of(web.addresses.getFirst(), "192.0.2.1")) {
            setExternalIp(harmless);
            assertEquals(List.of(), cluster.problems());
            assertEquals(List.of(), cluster.notes());
        }
    }

    private void setExternalIp(String ip) {
        var entry = new IgnoredRequests.ExternalIp(new ServiceKey("shop", "web"), IpAddress.parse(ip), "home");
        cluster.ignored = new IgnoredRequests(List.of(), List.of(entry), List.of());
    }

    @Test
    void theFixForARequestedIpMentionsMovingItsHolder() {
        cluster.pending("dns", "AddressInUse", "address also in use by shop/web");
        cluster.run("/doctor").assertHas(1, "request a free IP for the Service that has this one, which breaks");
    }

    @Test
    void noCommandReplacesAnInterfaceThatAnotherNodeAnnouncesOn() {
        cluster.advertisements = List.of(TestCluster.advertisement("all", List.of(), List.of(), List.of("eth1")));
        cluster.report("b").otherLinks.put("eth1", true);
        web.local("a");
        web.announcements = List.of();

        cluster.run(WHY).assertHas(1, "create interface eth1 on a", "add it to spec.interfaces");
        assertFalse(cluster.run(WHY).text().contains("patch"));
    }
}
