package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.run.Await;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts a node off from the other nodes and the API server, with a firewall that passes ARP and the client's traffic. The
 * client must reach the Service's only Pod on either side, also after Kubernetes has marked it unready.
 */
@NeedsCluster
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SplitClusterNetworkE2eIT {
    private static final String FIREWALL = """
            table ip split {
              chain in { type filter hook prerouting priority 0; iifname eth0 ip saddr != CLIENT drop; }
              chain out { type filter hook postrouting priority 0; oifname eth0 ip daddr != CLIENT drop; }
            }
            """;

    private static final String REPAIR = "delete table ip split\n";

    /** Longer than the speakers need to react to a change in the API that only some of them have read. */
    private static final Duration WATCH_PERIOD = Duration.ofSeconds(12);

    private static final Duration REQUEST_INTERVAL = Duration.ofMillis(250);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @AutoClose
    private LocalCluster cluster;

    private Installation installation;
    private ClusterNode node;
    private String ip;

    @BeforeAll
    void install() {
        cluster = LocalCluster.start(3, List.of(Installation.image()), step -> {});
        installation = new Installation(cluster);
        installation.applyService();
        installation.kubectl("scale", "deployment/my-app", "--replicas=1");
        installation.install();
        installation.applyPool();
        ip = installation.awaitAddress();
        node = cluster.node(installation
                .pods("default", "app", "my-app")
                .getFirst()
                .getSpec()
                .getNodeName());
    }

    /**
     * A node becomes NotReady after 7 s here, and after about 50 s in production. There, the speakers usually notice the
     * split first, so one run renews the node's Lease for a while.
     */
    @ParameterizedTest(name = "the speakers notice the split first: {0}")
    @ValueSource(booleans = {true, false})
    void theOnlyPodStaysReachableOnANodeThatIsCutOff(boolean staysReady) {
        moveIpToAndCutOff(node);
        try {
            if (staysReady) {
                installation.kubectl("label", "node", node.name(), "example.com/changed=true");
                assertReachable("while the node is Ready", this::renewLease);
                assertTrue(isEndpointReady(), "the endpoint is still ready");
            }
            Await.require(
                    REQUEST_INTERVAL,
                    TIMEOUT,
                    () -> {
                        assertEquals(node.name(), request(), "until the endpoint is unready");
                        return !isEndpointReady();
                    },
                    () -> "the endpoint is still ready");
            assertReachable("while the endpoint is unready", () -> {});
        } finally {
            nft(node, REPAIR);
        }
    }

    /** No object changes until Kubernetes marks the Node as NotReady. */
    @Test
    void inAnIdleClusterTheIpLeavesANodeThatIsCutOffFromTheOnlyPod() {
        ClusterNode other = cluster.nodes().stream()
                .filter(each -> !each.equals(node))
                .findFirst()
                .orElseThrow();
        moveIpToAndCutOff(other);
        try {
            assertTrue(Await.until(TIMEOUT, () -> !cluster.isReady(other)), "the node is NotReady");
            Await.require(REQUEST_INTERVAL, WATCH_PERIOD, () -> request().equals(node.name()), this::request);
            assertReachable("after the move", () -> {});
        } finally {
            nft(other, REPAIR);
        }
    }

    private void moveIpToAndCutOff(ClusterNode announcer) {
        installation.awaitReadySpeakers();
        assertTrue(Await.until(TIMEOUT, this::isEndpointReady), "the endpoint is ready");
        installation.moveTo(ip, announcer);
        nft(
                announcer,
                FIREWALL.replace("CLIENT", cluster.client().host().addresses().v4()));
    }

    private void assertReachable(String when, Runnable meanwhile) {
        long end = System.nanoTime() + WATCH_PERIOD.toNanos();
        while (System.nanoTime() - end < 0) {
            meanwhile.run();
            assertEquals(node.name(), request(), when);
            Await.pause(REQUEST_INTERVAL);
        }
    }

    private String request() {
        return installation.getOnce(ip);
    }

    private void renewLease() {
        cluster.kubernetes()
                .leases()
                .inNamespace("kube-node-lease")
                .withName(node.name())
                .edit(lease -> {
                    lease.getSpec().setRenewTime(ZonedDateTime.now(ZoneOffset.UTC));
                    return lease;
                });
    }

    private boolean isEndpointReady() {
        return cluster
                .kubernetes()
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .withLabel("kubernetes.io/service-name", Installation.SERVICE)
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .anyMatch(
                        endpoint -> Boolean.TRUE.equals(endpoint.getConditions().getReady()));
    }

    private static void nft(ClusterNode target, String rules) {
        Commands.runWithInput(
                rules, "ip", "netns", "exec", target.host().namespace().name(), "nft", "-f", "-");
    }
}
