package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.cluster.product.LongLivedClients;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Cuts all nodes off from the control plane until Kubernetes has marked every Node and Pod as not ready. The kubelets
 * have their default intervals. A connection that stays open shows that its IP has not moved (behaviour 5.12 and 7.1).
 */
@NeedsCluster
@Tag("slow")
class ControlPlaneOutageE2eIT {
    private static final Duration OUTAGE = Duration.ofSeconds(100);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Longer than a Node may be NotReady beside one that has been Ready all along. */
    private static final Duration LAST_NODE_DELAY = Duration.ofSeconds(25);

    @Test
    void connectionsStayOpenWhileTheNodesReturnOneByOne() {
        try (LocalCluster cluster = LocalCluster.startWithDefaultTimers(3, List.of(Installation.image()), step -> {})) {
            Installation installation = new Installation(cluster);
            installation.applyService();
            installation.install();
            installation.applyPool();
            try (LongLivedClients clients = LongLivedClients.connect(cluster, installation)) {
                cluster.nodes().forEach(node -> cluster.segment().cutFromControlPlane(node.host()));
                Await.pause(OUTAGE);
                assertFalse(cluster.nodes().stream().anyMatch(cluster::isReady), "a Node is still Ready");

                // This node's speaker keeps the old endpoints while the others withdraw their IPs.
                ClusterNode last = cluster.nodes().getLast();
                cluster.segment().heal();
                cluster.segment().cutFromControlPlane(last.host());
                assertTrue(Await.every(
                        POLL_INTERVAL, TIMEOUT, () -> cluster.nodes().stream().anyMatch(cluster::isReady)));
                long firstReadyAt = System.nanoTime();
                Await.pause(LAST_NODE_DELAY);
                cluster.segment().heal();
                // Its backoff would delay it by up to 70 s. A Node that returns 75 s late loses its IPs.
                last.restartKubelet();
                cluster.nodes().forEach(cluster::awaitReady);
                System.out.println("the Nodes returned "
                        + Duration.ofNanos(System.nanoTime() - firstReadyAt).toSeconds() + " s apart");
                installation.awaitReadySpeakers();

                assertEquals(List.of(), clients.broken());
                assertTrue(clients.noIpMoved(), () -> clients.announcers().toString());
            }
        }
    }
}
