package dev.metallbj.controller.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.NetworkDigest;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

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

    @Test
    void onlyAnIpOutsideTheNodesSubnetsHasTheNote() {
        web.addresses = List.of("198.18.0.1", "2001:db8::1");
        var subnet = NetworkDigest.containing(IpAddress.parse("2001:db8::"), 64);
        cluster.reports.values().forEach(report -> report.networks = List.of(subnet));

        String note = "not-on-link 198.18.0.1 IPs of pool \"home\" are in no node's subnet, so clients need a route to"
                + " them.";
        for (String target : List.of("service=shop/web", "address=198.18.0.1")) {
            var lines = cluster.run("/test?" + target).text().lines();
            assertEquals(
                    List.of(note),
                    lines.filter(line -> line.startsWith("not-on-link")).toList());
        }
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
