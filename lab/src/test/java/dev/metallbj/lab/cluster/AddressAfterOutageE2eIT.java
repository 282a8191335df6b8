package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.probe.ResolutionProbe;
import dev.metallbj.lab.probe.ResolutionReport;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Disconnects three of four nodes for two minutes, after which each gets another address, as when a router with a built-in
 * switch forgets its leases (behaviour 8.7). The kubelets detect the addresses themselves, and have the default timers.
 */
@NeedsCluster
@Tag("slow")
class AddressAfterOutageE2eIT {
    /** Long enough for the kubelet's watches to reach their longest backoff. */
    private static final Duration OUTAGE = Duration.ofMinutes(2);

    /** The kubelet needs up to 60 s to watch its Node again, and up to 90 s until it next syncs a Pod. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** One restart, while three JVMs start on two cores. A second one adds the kubelet's backoff of 10 s. */
    private static final Duration MAX_SILENCE = Duration.ofSeconds(15);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(100);

    private static final String APPLICATION = """
            apiVersion: v1
            kind: Pod
            metadata: {name: NODE, labels: {app: NODE}}
            spec:
              nodeName: NODE
              containers: [{name: echo, image: "localhost/metallb-java-lab/echo:1"}]
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: NODE}
            spec:
              type: LoadBalancer
              externalTrafficPolicy: Local
              ports: [{port: 80, targetPort: 8080}]
              selector: {app: NODE}
            """;

    private final LocalCluster cluster =
            LocalCluster.startWithDefaultTimers(4, List.of(Installation.image()), step -> {});
    private final Installation installation = new Installation(cluster);
    private final List<AffectedNode> affected = new ArrayList<>();

    @AfterEach
    void stop() {
        affected.forEach(each -> each.probe.close());
        cluster.close();
    }

    @Test
    void eachSpeakerRestartsOnce() {
        ClusterNode unaffected = cluster.nodes().getFirst();
        List<ClusterNode> others = cluster.nodes().subList(1, 4);
        for (ClusterNode node : others) {
            node.powerOff();
            node.detectAddress();
            cluster.powerOn(node);
        }
        installation.install("--set", "controller.nodeSelector.kubernetes\\.io/hostname=" + unaffected.name());
        installation.applyPool();
        others.forEach(node -> affected.add(new AffectedNode(node, "198.51.100." + (91 + others.indexOf(node)))));

        affected.forEach(AffectedNode::disconnect);
        Await.pause(OUTAGE);
        long reconnectedAt = System.nanoTime();
        affected.forEach(AffectedNode::reconnect);

        String observer = installation.pod("speaker", unaffected).getMetadata().getName();
        await("members at the new addresses", () -> {
            affected.forEach(AffectedNode::recordReadiness);
            List<String> joins = installation
                    .kubectl("logs", "-n", Installation.NAMESPACE, observer)
                    .lines()
                    .filter(line -> line.contains("joined the gossip group"))
                    .toList();
            return affected.stream()
                    .allMatch(each ->
                            each.readyAt.isPresent() && joins.stream().anyMatch(line -> line.contains(each.address)));
        });
        affected.forEach(each -> installation.awaitAnnouncer(each.ip, each.node, TIMEOUT));
        installation.awaitReadySpeakers();

        affected.forEach(each -> System.out.println(each.describe(reconnectedAt)));
        for (AffectedNode each : affected) {
            assertEquals(1, each.restarts(), each.node.name());
            assertTrue(each.sinceReady().longestSilence().compareTo(MAX_SILENCE) < 0, each.node.name());
        }
    }

    private void await(String expected, BooleanSupplier condition) {
        assertTrue(
                Await.every(POLL_INTERVAL, TIMEOUT, condition),
                () -> "timed out waiting for " + expected + "\n"
                        + installation.kubectl("get", "nodes,pods,events", "-n", Installation.NAMESPACE, "-o", "wide"));
    }

    /** A node that has the only Pod of a Service with {@code externalTrafficPolicy: Local}. */
    private final class AffectedNode {
        private final ClusterNode node;
        private final String address;
        private final String ip;
        private final ResolutionProbe probe;
        private OptionalLong readyAt = OptionalLong.empty();

        AffectedNode(ClusterNode node, String address) {
            this.node = node;
            this.address = address;
            cluster.apiServer().manifests().applyText(APPLICATION.replace("NODE", node.name()), "default", Map.of());
            await("an IP for " + node, () -> !ips().isEmpty());
            ip = ips().getFirst();
            installation.awaitAnnouncer(ip, node, TIMEOUT);
            probe = ResolutionProbe.start(cluster.client(), ip, PROBE_INTERVAL);
        }

        private List<String> ips() {
            return ServiceAddresses.of(cluster.kubernetes(), "default", node.name());
        }

        void disconnect() {
            node.host().unplug();
            node.host().namespace().ip("addr", "del", node.host().addresses().v4() + "/24", "dev", "eth0");
        }

        void reconnect() {
            node.host().plugIn();
            node.host()
                    .namespace()
                    .ipBatch(List.of(
                            "addr add " + address + "/24 dev eth0",
                            "route replace default via "
                                    + cluster.segment().controlPlane().ip()));
        }

        void recordReadiness() {
            if (readyAt.isEmpty() && cluster.isReady(node)) {
                readyAt = OptionalLong.of(System.nanoTime());
            }
        }

        int restarts() {
            return installation.restarts("speaker", node);
        }

        String describe(long reconnectedAt) {
            int unanswered =
                    probe.report().between(reconnectedAt, System.nanoTime()).unanswered();
            return "%s: %d restarts; Ready after %d s; silent for %d ms in total, and up to %d ms at a time once Ready"
                    .formatted(
                            node,
                            restarts(),
                            Duration.ofNanos(readyAt.orElseThrow() - reconnectedAt)
                                    .toSeconds(),
                            PROBE_INTERVAL.multipliedBy(unanswered).toMillis(),
                            sinceReady().longestSilence().toMillis());
        }

        ResolutionReport sinceReady() {
            return probe.report().between(readyAt.orElseThrow(), System.nanoTime());
        }
    }
}
