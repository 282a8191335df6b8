package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.manual.ExampleRunner;
import dev.metallbj.lab.manual.PoolProcedure;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the manual's procedures to rename and split a pool, with kubectl and the webhook. No IP may change. */
@Tag("api")
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PoolReplacementIT {
    private static final String NAMESPACE = "default";
    private static final String GUIDE = "docs/guides/requesting-ips.md";
    private static final String DRY_RUN = "kubectl apply --server-side --dry-run=server -f pools.yaml";

    /** Long enough for the controller to act on each command separately. */
    private static final Duration BETWEEN_COMMANDS = Duration.ofMillis(500);

    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.startDedicated();

    private final ExampleRunner runner = new ExampleRunner(cluster.server());

    /** Each Service's name with each list of IPs that it has had since the setup. */
    private final Set<String> seen = ConcurrentHashMap.newKeySet();

    private Path directory;
    private Watch watch;

    @BeforeAll
    void start() {
        cluster.useProductionTimers();
        cluster.runControllerWithWebhookAndValues();
    }

    /** The Service {@code waiting} would take the IP of {@code pinned} if that became free. */
    @BeforeEach
    void createServices(@TempDir Path temporary) {
        directory = temporary;
        cluster.applyPool("first", "198.51.100.16/28");
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: BGPAdvertisement
                metadata: {name: all}
                spec: {ipAddressPools: [first]}
                """, SYSTEM, Map.of());
        cluster.create(NAMESPACE, "web");
        cluster.awaitIps(NAMESPACE, "web", "198.51.100.16");
        for (Map.Entry<String, String> one :
                Map.of("upper", "198.51.100.28", "pinned", "198.51.100.29").entrySet()) {
            cluster.create(NAMESPACE, one.getKey(), annotated("loadBalancerIPs", one.getValue()));
            cluster.awaitIps(NAMESPACE, one.getKey(), one.getValue());
        }
        run("kubectl annotate service upper pinned metallb.io/loadBalancerIPs-");
        run("kubectl annotate service pinned metallb.io/address-pool=first");
        cluster.create(NAMESPACE, "waiting", annotated("loadBalancerIPs", "198.51.100.29"));
        seen.clear();
        watch = cluster.client().services().inNamespace(NAMESPACE).watch(new Watcher<>() {
            @Override
            public void eventReceived(Action action, Service service) {
                if (service.getSpec().getType().equals("LoadBalancer")) {
                    seen.add(service.getMetadata().getName() + " " + ServiceAddresses.of(service));
                }
            }

            @Override
            public void onClose(WatcherException e) {
                seen.add(e.toString());
            }
        });
    }

    @AfterEach
    void clear() {
        watch.close();
        cluster.applyValues(Map.of());
        Await.pause(BETWEEN_COMMANDS);
        runner.clear();
    }

    @ParameterizedTest
    @CsvSource({"Rename a pool, lan, lan", "Split a pool, first, second"})
    void withKubectl(String heading, String lower, String upper) throws IOException {
        PoolProcedure.read(GUIDE, heading).steps().forEach(this::run);
        assertKeptIps(lower, upper);
    }

    @ParameterizedTest
    @CsvSource({"Rename a pool, lan, lan", "Split a pool, first, second"})
    void withTheDeprecatedAnnotation(String heading, String lower, String upper) throws IOException {
        run("kubectl annotate service pinned metallb.io/address-pool- metallb.universe.tf/address-pool=first");
        String listRequests =
                PoolProcedure.read(GUIDE, "Rename or split a pool").steps().getFirst();
        assertEquals("default pinned <none> first", rowOfPinned(listRequests));

        for (String step : PoolProcedure.read(GUIDE, heading).steps()) {
            run(step);
            if (step.startsWith("kubectl annotate")) {
                assertTrue(rowOfPinned(listRequests).endsWith("<none>"), "the old request remains after " + step);
            }
        }
        assertKeptIps(lower, upper);
        assertEquals("default pinned " + upper + " <none>", rowOfPinned(listRequests));
    }

    /** Flux applies a commit on the server side, and only if a dry run of all its objects succeeds. */
    @ParameterizedTest
    @CsvSource({"Rename a pool, lan, lan", "Split a pool, first, second"})
    void withADryRunFirst(String heading, String lower, String upper) throws IOException {
        List<String> kubectl = PoolProcedure.read(GUIDE, heading).steps();
        List<String> gitOps = PoolProcedure.read("docs/guides/gitops.md", "Rename or split a pool with GitOps")
                .steps();
        run(kubectl.getFirst());
        run("kubectl annotate service pinned metallb.io/address-pool-");
        kubectl.stream().filter(step -> step.startsWith("cat")).forEach(this::run);
        String rejection =
                String.valueOf(assertThrows(IllegalStateException.class, () -> run(DRY_RUN + " --force-conflicts"))
                        .getMessage());
        assertTrue(rejection.contains("To move a range to another pool and keep its Services' IPs"), rejection);

        run(gitOps.getFirst());
        run(DRY_RUN);
        run(gitOps.getLast());
        run("kubectl annotate service pinned metallb.io/address-pool=" + upper);
        assertKeptIps(lower, upper);
    }

    @Test
    void theIpStaysIfTheSecondHalfIsCreatedAMomentLater() {
        run("kubectl annotate service pinned metallb.io/address-pool-");
        run("kubectl -n metallb-system delete ipaddresspool first");
        cluster.applyPool("first", "198.51.100.16/29");
        cluster.awaitMetric("metallb_allocator_addresses_total{pool=\"first\"}", 8);
        cluster.applyPool("second", "198.51.100.24/29");
        assertKeptIps("first", "second");
    }

    @Test
    void chartValuesCanSplitAndRenameAPoolInOneUpgrade() {
        run("kubectl annotate service pinned metallb.io/address-pool-");
        cluster.applyValues(Map.of("first", "198.51.100.16/28"));
        await(
                "the values manage the pool",
                () -> !runner.run("kubectl -n metallb-system get ipaddresspool first -o jsonpath={.metadata.labels}")
                        .isBlank());

        cluster.applyValues(Map.of("lower", "198.51.100.16/29", "upper", "198.51.100.24/29"));
        assertKeptIps("lower", "upper");
        cluster.applyValues(Map.of("lan", "198.51.100.16/29", "upper", "198.51.100.24/29"));
        assertKeptIps("lan", "upper");
    }

    private String rowOfPinned(String command) {
        return runner.run(command + " | grep pinned").strip().replaceAll(" +", " ");
    }

    private void assertKeptIps(String lowerPool, String upperPool) {
        Map.of("web", lowerPool, "upper", upperPool, "pinned", upperPool)
                .forEach((name, pool) -> await(
                        name + " is in the pool " + pool,
                        () -> cluster.conditionMessage(NAMESPACE, name, "metallb.io/Assigned")
                                .endsWith("from the pool \"" + pool + "\"")));
        assertEquals(
                Set.of("web [198.51.100.16]", "upper [198.51.100.28]", "pinned [198.51.100.29]", "waiting []"), seen);
    }

    private void run(String commands) {
        runner.run("cd " + directory + "\n" + commands);
        Await.pause(BETWEEN_COMMANDS);
    }
}
