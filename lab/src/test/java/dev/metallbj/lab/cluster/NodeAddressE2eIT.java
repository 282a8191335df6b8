package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.node.LabNode;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Gives a node a new address, first during a reboot and then while it runs (behaviour 8.7). As on k3s and RKE2, the kubelet
 * leaves the Node's addresses to a cloud controller, whose write the test makes.
 */
@NeedsCluster
@Tag("slow")
class NodeAddressE2eIT {
    private static final String AFTER_REBOOT = "198.51.100.91";
    private static final String WHILE_RUNNING = "198.51.100.92";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** A running kubelet needs 45 s to reconnect, and up to 90 s until it next syncs a Pod. */
    private static final Duration TIMEOUT = Duration.ofSeconds(160);

    @AutoClose
    private final LocalCluster cluster = LocalCluster.start(3, List.of(Installation.image()), step -> {});

    private final Installation installation = new Installation(cluster);

    @Test
    void eachNewAddressCausesOneRestartAfterWhichTheSpeakerAnnounces() {
        installation.applyService();
        installation.install();
        installation.applyPool();
        // The lab's routes to a node's Pods do not follow its address, so the controller has to be on another node.
        ClusterNode node = cluster.nodes().stream()
                .filter(each -> !installation.runs("controller", each))
                .findFirst()
                .orElseThrow();
        installation.kubectl(
                "patch",
                "deployment/my-app",
                "-p",
                "{\"spec\": {\"template\": {\"spec\": {\"nodeName\": \"" + node.name() + "\"}}}}");
        installation.kubectl("rollout", "status", "deployment/my-app", "--timeout=60s");
        String ip = installation.applyLocalService();

        node.powerOff();
        node.host().changeAddress(node.host().addresses().v4(), AFTER_REBOOT);
        node.useExternalCloudProvider();
        cluster.powerOn(node);
        await(
                "an Event about the gossip port",
                () -> installation
                        .kubectl("get", "events", "-n", Installation.NAMESPACE)
                        .contains("GossipBindFailed"));
        await("the status of the restart at boot", () -> installation.restarts("speaker", node) == 1);
        assertRecovers(node, AFTER_REBOOT, ip, "after a reboot");
        assertEquals(2, installation.restarts("speaker", node));

        // Each restart of the same Pod would double the kubelet's backoff.
        installation.kubectl(
                "delete",
                "pod",
                "-n",
                Installation.NAMESPACE,
                installation.pod("speaker", node).getMetadata().getName());
        installation.awaitReadySpeakers();
        node.host().changeAddress(AFTER_REBOOT, WHILE_RUNNING);
        assertRecovers(node, WHILE_RUNNING, ip, "while running");
        assertEquals(1, installation.restarts("speaker", node));
    }

    private void assertRecovers(ClusterNode node, String address, String ip, String situation) {
        ClusterNode other = cluster.nodes().stream()
                .filter(each -> !each.equals(node))
                .findFirst()
                .orElseThrow();
        String otherPod = installation.pod("speaker", other).getMetadata().getName();
        new LabNode(node.host(), cluster.kubernetes()).setInternalIp(address);
        long written = System.nanoTime();

        await(
                "a member at " + address,
                () -> installation
                        .kubectl("logs", "-n", Installation.NAMESPACE, otherPod)
                        .lines()
                        .anyMatch(line -> line.contains("joined the gossip group") && line.contains(address)));
        installation.awaitAnnouncer(ip, node, TIMEOUT);
        System.out.println("recovery from a new address " + situation + ": "
                + Duration.ofNanos(System.nanoTime() - written).toSeconds() + " s");
        await("a ready speaker", () -> installation.isReady("speaker", node));
        assertEquals(address, installation.pod("speaker", node).getStatus().getPodIP());
        assertEquals(node.name(), installation.get(ip).strip());
    }

    private void await(String expected, BooleanSupplier condition) {
        assertTrue(
                Await.every(POLL_INTERVAL, TIMEOUT, condition),
                () -> "timed out waiting for " + expected + "\n"
                        + installation.kubectl("get", "pods,events", "-n", Installation.NAMESPACE, "-o", "wide"));
    }
}
