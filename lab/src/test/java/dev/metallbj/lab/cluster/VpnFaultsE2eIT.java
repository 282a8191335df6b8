package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.cluster.product.LongLivedClients;
import dev.metallbj.lab.network.SegmentPort;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Disturbs the VPN between the nodes while the clients' network works, and judges the result by TCP connections through
 * kube-proxy (behaviour 7.2). Every node has a Pod and announces an IP, and the kubelets have their default intervals.
 */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VpnFaultsE2eIT {
    private static final Duration STALL = Duration.ofSeconds(4);

    /** Covers the speakers' reaction to a split, and to a change in the API during one. */
    private static final Duration REACTION_TIME = Duration.ofSeconds(5);

    private static final Duration NOT_READY_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
    private static final int CONNECTIONS_PER_IP = 20;

    @AutoClose
    private LocalCluster cluster;

    @AutoClose
    private LongLivedClients clients;

    private ClusterNode first;

    @BeforeAll
    void install() {
        cluster = LocalCluster.startOnVpn(3, List.of(Installation.image()), step -> {});
        first = cluster.nodes().getFirst();
        Installation installation = new Installation(cluster);
        installation.applyService();
        installation.kubectl("scale", "deployment/my-app", "--replicas=3");
        installation.install();
        installation.applyPool();
        assertEquals(
                cluster.nodes().stream().map(ClusterNode::name).collect(Collectors.toSet()),
                installation.pods("default", "app", "my-app").stream()
                        .map(pod -> pod.getSpec().getNodeName())
                        .collect(Collectors.toSet()));
        clients = LongLivedClients.connect(cluster, installation);
    }

    @Test
    @Order(1)
    void aRestartOfOneNodesVpnResetsNoConnection() {
        SegmentPort vpn = first.host().port();
        assertStallIsHarmless(vpn::unplug, vpn::plugIn);
    }

    @Test
    @Order(2)
    void aStallOfTheWholeVpnResetsNoConnection() {
        assertStallIsHarmless(cluster.segment()::dropAllFrames, cluster.segment()::heal);
    }

    private void assertStallIsHarmless(Runnable begin, Runnable end) {
        begin.run();
        Await.pause(STALL);
        end.run();
        Await.pause(REACTION_TIME);
        assertEquals(List.of(), clients.broken());
        assertTrue(clients.noIpMoved(), () -> clients.announcers().toString());
    }

    /** Only that node's kube-proxy learns that the other side's Pods are out of reach. */
    @Test
    @Order(3)
    @Tag("slow")
    void newConnectionsWorkOnceTheNodesThatHaveLostTheOnlyControlPlaneNodeAreNotReady() {
        Set<String> ips = clients.announcers().keySet();
        List<ClusterNode> workers = cluster.nodes().subList(1, 3);
        cluster.segment().cutFromNodes(first.host());
        workers.forEach(node -> cluster.segment().cutFromControlPlane(node.host()));
        assertTrue(Await.every(
                POLL_INTERVAL, NOT_READY_TIMEOUT, () -> workers.stream().noneMatch(cluster::isReady)));
        Await.pause(REACTION_TIME);

        List<String> failures = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS_PER_IP; i++) {
            for (String ip : ips) {
                try {
                    cluster.client().http(ip, Installation.PORT);
                } catch (IOException e) {
                    failures.add(ip + ": " + e);
                }
            }
        }
        assertEquals(List.of(), failures, () -> failures.size() + " of " + CONNECTIONS_PER_IP * ips.size() + " failed");
    }
}
