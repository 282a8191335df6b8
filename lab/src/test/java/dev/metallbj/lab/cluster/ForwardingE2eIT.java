package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.plugin.Plugin;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Checks with real kubelets and a client's requests that an IP is on a node that can forward (behaviour 5.12). */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ForwardingE2eIT {
    private static final Duration MOVE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(10);
    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @AutoClose
    private LocalCluster cluster;

    private Installation installation;
    private ClusterNode podNode;
    private String ip;

    @BeforeAll
    void install() {
        cluster = LocalCluster.start(3, List.of(Installation.image()), step -> {});
        podNode = cluster.nodes().getFirst();
        installation = new Installation(cluster);
        installation.applyService();
        installation.kubectl("patch", "deployment/my-app", "-p", """
                {"spec": {"replicas": 1, "template": {"spec": {"nodeName": "%s", "terminationGracePeriodSeconds": 1}}}}
                """.formatted(podNode.name()));
        awaitRollout();
        installation.install();
        installation.applyPool();
        ip = installation.awaitAddress();
    }

    @Test
    @Order(1)
    void theOnlyNodeOfALocalServiceKeepsServingWithNetworkUnavailable() {
        String local = installation.applyLocalService();
        installation.moveTo(ip, podNode);
        setNetworkUnavailable("True");
        try {
            assertReachable(local);
            assertNotEquals(podNode, installation.awaitAnnouncer(ip), "the node of the Cluster Service");
        } finally {
            setNetworkUnavailable("False");
        }
        assertReachable(local);
    }

    @Test
    @Order(2)
    void theIpLeavesANodeWhoseForwardingRulesAreStale() throws IOException {
        ClusterNode stale = cluster.nodes().stream()
                .filter(node -> !node.equals(podNode) && !installation.runs("controller", node))
                .findFirst()
                .orElseThrow();
        installation.moveTo(ip, stale);
        cluster.segment().cutFromControlPlane(stale.host());
        installation.kubectl("rollout", "restart", "deployment/my-app");
        assertTrue(Await.until(TIMEOUT, () -> !cluster.isReady(stale)), "the node is NotReady");
        long notReadyAt = System.nanoTime();
        awaitRollout();
        assertTrue(Await.every(REQUEST_INTERVAL, WATCH_PERIOD, () -> !isReachable()), "the stale rules drop requests");

        Await.require(
                REQUEST_INTERVAL,
                MOVE_TIMEOUT.minusNanos(System.nanoTime() - notReadyAt),
                this::isReachable,
                () -> installation.getOnce(ip));
        System.out.println(
                "reachable " + Duration.ofNanos(System.nanoTime() - notReadyAt).toMillis() + " ms after NotReady");
        ClusterNode next = installation.awaitOtherAnnouncer(ip, stale);
        assertReachable(ip);
        try (Plugin plugin = Plugin.with(cluster.kubectl())) {
            plugin.run("doctor").expect(1, "Node " + stale.name() + " is NotReady", "2 of 2 IPs announced, 1 warning");
            plugin.run("why " + Installation.SERVICE).expect(0, "announced by " + next.name(), "but it is NotReady");
        }

        cluster.segment().heal();
        installation.awaitReadySpeakers();
        assertReachable(ip);
        assertEquals(next, installation.awaitAnnouncer(ip));
    }

    private boolean isReachable() {
        return installation.getOnce(ip).equals(podNode.name());
    }

    private void assertReachable(String address) {
        for (long i = WATCH_PERIOD.dividedBy(REQUEST_INTERVAL); i > 0; i--) {
            assertEquals(podNode.name(), installation.getOnce(address));
            Await.pause(REQUEST_INTERVAL);
        }
    }

    private void awaitRollout() {
        installation.kubectl("rollout", "status", "deployment/my-app", "--timeout=60s");
    }

    /** Calico sets the condition while calico-node restarts. */
    private void setNetworkUnavailable(String status) {
        installation.kubectl("patch", "node", podNode.name(), "--subresource=status", "-p", """
                {"status": {"conditions": [{"type": "NetworkUnavailable", "status": "%s"}]}}
                """.formatted(status));
    }
}
