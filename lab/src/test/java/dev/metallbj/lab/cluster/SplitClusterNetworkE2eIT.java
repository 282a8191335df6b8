package dev.metallbj.lab.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.run.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cuts the node of a Service's only Pod off from the other nodes and the API server, with a firewall that passes ARP
 * and the client's traffic. The client must reach the Pod throughout, also after Kubernetes has marked it unready.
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
        cluster.awaitReady(node);
        assertTrue(Await.until(TIMEOUT, this::isEndpointReady), "the endpoint is ready");
        assertTrue(Await.until(TIMEOUT, () -> installation.isReady("speaker", node)), "the speaker is ready");
        installation.kubectl(
                "annotate", "--overwrite", "service", Installation.SERVICE, "metallb.io/home=" + node.name());
        installation.awaitAnnouncer(ip, node, TIMEOUT);
        installation.get(ip);

        nft(FIREWALL.replace("CLIENT", cluster.client().host().addresses().v4()));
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
            nft("delete table ip split\n");
        }
    }

    private void assertReachable(String when, Runnable meanwhile) {
        long end = System.nanoTime() + WATCH_PERIOD.toNanos();
        while (System.nanoTime() - end < 0) {
            meanwhile.run();
            assertEquals(node.name(), request(), when);
            Await.pause(REQUEST_INTERVAL);
        }
    }

    /** Returns the node of the Pod that responds to a client without a cached MAC address, or the error. */
    private String request() {
        cluster.client().flushNeighbors();
        try {
            return cluster.client().http(ip, Installation.PORT).body().strip();
        } catch (IOException e) {
            return e + "; ARP replies: " + cluster.client().resolve(ip);
        }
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

    private void nft(String rules) {
        Commands.runWithInput(
                rules, "ip", "netns", "exec", node.host().namespace().name(), "nft", "-f", "-");
    }
}
