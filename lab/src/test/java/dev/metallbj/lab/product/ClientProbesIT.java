package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.ArpStorm;
import dev.metallbj.lab.probe.ClientHost;
import dev.metallbj.lab.probe.Outage;
import dev.metallbj.lab.probe.OwnershipPeriod;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.probe.UdpProbe;
import dev.metallbj.lab.probe.UdpReport;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the lab's probes, by measuring events whose outcome is known. */
@NeedsLab
@Alone
class ClientProbesIT {
    private static final String EXCLUDE = "node.kubernetes.io/exclude-from-external-load-balancers";
    private static final String IP = "192.0.2.7";

    @AutoClose
    private static ProductFixture product;

    private static ClientHost client;

    @BeforeAll
    static void start() {
        product = ProductFixture.start(Lab.withSharedApiServer().nodes(2));
        client = product.lab().client();
        product.lab().apiServer().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: IPAddressPool
                metadata: {name: probed, namespace: metallb-system}
                spec: {addresses: [192.0.2.0/24]}
                ---
                apiVersion: metallb.io/v1beta1
                kind: L2Advertisement
                metadata: {name: probed, namespace: metallb-system}
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: echo, annotations: {metallb.io/loadBalancerIPs: 192.0.2.7}}
                spec: {type: LoadBalancer, ports: [{name: echo, port: 7, protocol: UDP}]}
                """, "default", Map.of());
        product.awaitAddress("default", "echo", IP);
        product.serveEverywhere("default", "echo");
        product.awaitAnnouncer(IP, product.lab().nodes());
    }

    private static LabNode owner() {
        return ProductFixture.electionWinner(IP, product.lab().nodes());
    }

    private static LabNode other() {
        return product.lab().nodes().stream()
                .filter(node -> !node.equals(owner()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aPlannedMoveIsMeasuredCorrectly() {
        client.flushNeighbors();
        try (UdpProbe udp = UdpProbe.start(client, IP, 7);
                ResolutionProbe arp = ResolutionProbe.start(client, IP)) {
            long begin = System.nanoTime();
            assertTrue(
                    udp.awaitResponses(owner().name(), begin, 20, TIMEOUT),
                    () -> udp.report().toString());
            owner().label(EXCLUDE, "true");
            assertTrue(
                    udp.awaitResponses(other().name(), begin, 20, TIMEOUT),
                    () -> udp.report().toString());
            UdpReport datagrams = udp.settledReport();
            ResolutionReport requests = arp.report();
            assertEquals(List.of(owner().name(), other().name()), owners(datagrams), datagrams.toString());
            assertEquals(
                    Set.of(ProductFixture.mac(owner(), "eth0"), ProductFixture.mac(other(), "eth0")),
                    requests.replyMacs());
            assertTrue(datagrams.sent() > 40, datagrams.toString());
            assertTrue(requests.sent() - requests.unanswered() > 30, requests.toString());
        } finally {
            owner().unlabel(EXCLUDE);
        }
        product.moveIpTo(IP, owner());
    }

    private static List<String> owners(UdpReport report) {
        return report.owners().stream().map(OwnershipPeriod::owner).toList();
    }

    @Test
    void aPartitionIsMeasuredAsAnOutageOfTheSameLength() throws InterruptedException {
        try (UdpProbe udp = UdpProbe.start(client, IP, 7)) {
            long begin = System.nanoTime();
            assertTrue(
                    udp.awaitResponses(owner().name(), begin, 20, TIMEOUT),
                    () -> udp.report().toString());
            long cut = System.nanoTime();
            product.lab().segment().cut(client.host(), owner().host());
            Thread.sleep(200);
            product.lab().segment().heal();
            long healed = System.nanoTime();
            assertTrue(
                    udp.awaitResponses(owner().name(), healed, 20, TIMEOUT),
                    () -> udp.report().toString());
            UdpReport report = udp.settledReport().between(begin, System.nanoTime());
            Outage outage = report.longestOutage().orElseThrow();
            assertTrue(outage.over(), report::toString);
            // The rules take effect shortly before the command that sets them returns.
            Duration longest =
                    Duration.ofNanos(healed - cut).plus(outage.largestGap()).plusMillis(20);
            assertTrue(outage.duration().compareTo(longest) <= 0, report + ", cut for at most " + longest);
            assertTrue(outage.duration().toMillis() >= 150, report::toString);
        } finally {
            product.lab().segment().heal();
        }
    }

    @Test
    void probesDoNotChangeTheClientsNeighborCache() throws InterruptedException {
        client.flushNeighbors();
        try (ResolutionProbe arp = ResolutionProbe.start(client, IP)) {
            Thread.sleep(300);
            ResolutionReport report = arp.report();
            assertEquals(Set.of(ProductFixture.mac(owner(), "eth0")), report.replyMacs(), report.toString());
            assertEquals(0, report.duplicates().count(), report.toString());
        }
        assertTrue(client.neighbor(IP).isEmpty(), () -> "the kernel has learnt " + client.neighbor(IP));
    }

    @Test
    void aStormSendsAtItsReportedRate() throws InterruptedException {
        ClientHost noisy = product.lab().addClient("noisy", 1);
        ArpStorm storm = ArpStorm.start(
                noisy,
                List.of(
                        new ArpStorm.Part(List.of("203.0.113.1", "203.0.113.2"), 2),
                        new ArpStorm.Part(List.of(IP), 1)));
        long begin = System.nanoTime();
        try (ResolutionProbe arp = ResolutionProbe.start(client, IP)) {
            Thread.sleep(500);
            ResolutionReport report = arp.report();
            assertEquals(Set.of(ProductFixture.mac(owner(), "eth0")), report.replyMacs(), report.toString());
        }
        double perMilli = storm.sent() * 1e6 / (System.nanoTime() - begin);
        storm.close();
        assertTrue(perMilli > 1 && perMilli < 3.5, perMilli + " requests a millisecond instead of 3");
    }
}
