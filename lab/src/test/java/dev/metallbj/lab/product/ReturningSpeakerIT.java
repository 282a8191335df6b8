package dev.metallbj.lab.product;

import static dev.metallbj.lab.product.ProductFixture.TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import dev.metallbj.lab.Alone;
import dev.metallbj.lab.Lab;
import dev.metallbj.lab.NeedsLab;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.probe.HeldConnections;
import dev.metallbj.lab.probe.HeldReport;
import dev.metallbj.lab.probe.KeepAliveServer;
import dev.metallbj.lab.probe.MoveCounter;
import dev.metallbj.lab.probe.PacketCapture;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Pulls a node's cable for a minute while its speaker runs. Its watches then resume one by one, so it briefly has new
 * Nodes but old home nodes and endpoints. Its return must move no IP and reset no connection.
 */
@NeedsLab
@Alone
@Tag("slow")
class ReturningSpeakerIT {
    private static final int RETURNS = 5;

    /** With few Services, the watch that lags catches up before the speaker acts. */
    private static final int SERVICES = 60;

    private static final int PORT = 8080;

    /** The time after which Kubernetes marks a Node as NotReady. The home nodes have followed the IPs by then. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(50);

    private static final Duration OUTAGE = Duration.ofSeconds(58);

    /** Longer than the backoff of the watches. */
    private static final Duration AFTER_RETURN = Duration.ofSeconds(15);

    private static final String CONFIGURATION = """
            apiVersion: metallb.io/v1beta1
            kind: IPAddressPool
            metadata: {name: returning}
            spec: {addresses: [198.51.100.150-198.51.100.209]}
            ---
            apiVersion: metallb.io/v1beta1
            kind: L2Advertisement
            metadata: {name: returning}
            """;

    private final ProductFixture product = ProductFixture.start(Lab.withSharedApiServer());
    private final Lab lab = product.lab();
    private final LabNode returning = lab.nodes().get(1);
    private final LabNode other = lab.nodes().get(2);
    private final List<String> ips = IntStream.range(0, SERVICES)
            .mapToObj(i -> "198.51.100." + (150 + i))
            .toList();
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void close() {
        servers.forEach(server -> server.stop(0));
        product.close();
    }

    @Test
    @Timeout(1_200)
    void noIpMovesAndNoConnectionIsReset() throws IOException {
        for (LabNode node : lab.nodes()) {
            servers.add(KeepAliveServer.start(node.host(), PORT));
        }
        createServices();
        for (int round = 1; round <= RETURNS; round++) {
            moveIpsHome();
            checkReturn(round);
        }
    }

    private void createServices() {
        product.awaitMembers(lab.nodes().size());
        lab.apiServer().manifests().applyText(CONFIGURATION, lab.namespace(), Map.of());
        for (int i = 0; i < SERVICES; i++) {
            String manifest = """
                    apiVersion: v1
                    kind: Service
                    metadata: {name: %s, annotations: {metallb.io/loadBalancerIPs: %s}}
                    spec: {type: LoadBalancer, externalTrafficPolicy: %s, ports: [{port: 80}]}
                    """.formatted(name(i), ips.get(i), isLocal(i) ? "Local" : "Cluster");
            lab.apiServer().manifests().applyText(manifest, "default", Map.of());
            product.serveEverywhere("default", name(i));
        }
        IntStream.range(0, SERVICES).forEach(i -> product.awaitAddress("default", name(i), ips.get(i)));
    }

    private void moveIpsHome() {
        moveLocalPodsTo(returning);
        IntStream.range(0, SERVICES).forEach(i -> product.setHome("default", name(i), home(i)));
        for (int i = 0; i < SERVICES; i++) {
            String ip = ips.get(i);
            Set<LabNode> home = Set.of(home(i));
            assertTrue(Await.until(TIMEOUT, () -> product.replyingNodes(ip).equals(home)), ip + " is not on " + home);
        }
    }

    private void checkReturn(int round) {
        try (PacketCapture claims = PacketCapture.onBridge(lab.segment(), "arp and broadcast")) {
            returning.host().unplug();
            moveLocalPodsTo(other);
            Await.pause(GRACE_PERIOD);
            // Either change makes a Node the newest object.
            if (round % 2 == 0) {
                other.label("round", String.valueOf(round));
            } else {
                returning.setCondition("Ready", "Unknown");
            }
            MoveCounter counter = new MoveCounter(claims, Set.copyOf(ips));
            try (HeldConnections held = HeldConnections.open(lab.client(), ips, PORT, 2 * SERVICES)) {
                Await.pause(OUTAGE.minus(GRACE_PERIOD));
                assertEquals(List.of(), held.report().broken(), "before return " + round);

                returning.host().plugIn();
                returning.setCondition("Ready", "True");
                Await.pause(AFTER_RETURN);

                product.awaitMembers(lab.nodes().size());
                HeldReport report = held.settledReport();
                counter.update();
                System.out.printf("return %d: %d moves; %s%n", round, counter.moves(), report);
                assertEquals(List.of(), report.broken(), "after return " + round);
                assertTrue(report.connections().stream().allMatch(connection -> connection.answers() > 0));
                assertEquals(0, counter.moves(), "moves after return " + round);
            }
        }
    }

    private void moveLocalPodsTo(LabNode node) {
        IntStream.range(0, SERVICES)
                .filter(this::isLocal)
                .forEach(i -> lab.endpoints().setReady("default", name(i), List.of(node)));
    }

    /** Half of the returning node's Services have a single Pod, which is replaced on another node during the outage. */
    private boolean isLocal(int service) {
        return home(service).equals(returning) && service % 2 == 0;
    }

    private LabNode home(int service) {
        return lab.nodes().get(service % lab.nodes().size());
    }

    private static String name(int service) {
        return "web-" + service;
    }
}
