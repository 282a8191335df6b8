package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.project.ProjectFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the migration of a release that includes frr-k8s, with the commands of the guide. */
@Tag("chart")
@SuppressWarnings("NullAway.Init") // initialized before each test
class FrrK8sMigrationIT {
    private static final String NODE = "node-1";
    private static final String PEER = """
            apiVersion: metallb.io/v1beta2
            kind: BGPPeer
            metadata: {name: router}
            spec: {myASN: 64512, peerASN: 64513, peerAddress: 192.0.2.100}
            """;
    private static final String USER_CONFIGURATION = """
            apiVersion: frrk8s.metallb.io/v1beta1
            kind: FRRConfiguration
            metadata: {name: learn-routes}
            spec:
              bgp:
                routers:
                - {asn: 64512, neighbors: [{address: 192.0.2.100, asn: 64513, toReceive: {allowed: {mode: all}}}]}
            """;

    /** MetalLB creates this object for each node, even without a BGPPeer. */
    private static final String METALLB_CONFIGURATION = """
            apiVersion: frrk8s.metallb.io/v1beta1
            kind: FRRConfiguration
            metadata: {name: metallb-node-1}
            spec: {nodeSelector: {matchLabels: {kubernetes.io/hostname: node-1}}}
            """;

    @TempDir
    Path directory;

    @AutoClose
    private ChartCluster cluster;

    private String metalLb;

    @BeforeEach
    void start() throws IOException {
        cluster = new ChartCluster(directory);
        metalLb = MetalLbFixture.chart(directory, "0.16.1", List.of());
        Files.copy(
                ProjectFiles.get("lab/src/test/resources/dev/metallbj/lab/chart/frr-k8s.yaml"),
                Path.of(metalLb, "templates/frr-k8s.yaml"));
    }

    @Test
    void helm3StopsOnlyAClusterThatUsesBgp() {
        assertStopsOnlyAClusterThatUsesBgp(3);
    }

    @Test
    @Tag("slow")
    void helm4StopsOnlyAClusterThatUsesBgp() {
        assertStopsOnlyAClusterThatUsesBgp(4);
    }

    private void assertStopsOnlyAClusterThatUsesBgp(int helm) {
        DocumentedCommands commands = new DocumentedCommands(cluster, directory);
        install(helm, PEER);
        String before = cluster.helm(helm).run("history", "metallb", "-n", SYSTEM);
        assertRejected(commands, helm, "BGPPeer metallb-system/router");

        cluster.kubectl("delete", "bgppeer", "router", "-n", SYSTEM);
        apply(USER_CONFIGURATION);
        assertRejected(commands, helm, "FRRConfiguration metallb-system/learn-routes");
        assertEquals(before, cluster.helm(helm).run("history", "metallb", "-n", SYSTEM));

        cluster.kubectl("delete", "frrconfiguration", "learn-routes", "-n", SYSTEM);
        commands.run("chart", helm);
        cluster.assertMigrated();
        assertEquals("", frrK8s("daemonsets"));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag("slow")
    void frrK8sKeepsWhatItNeedsUntilItsLastPodIsDeleted(int helm) throws IOException {
        DocumentedCommands commands = prepare();
        try (var _ = new SimulatedNode(cluster, "garbagecollector")) {
            install(helm, PEER, USER_CONFIGURATION);
            String pod = awaitFrrK8sPod();
            String needed = neededObjects();
            commands.run("back up FRRConfigurations", helm);
            assertTrue(Files.readString(directory.resolve("frr-configurations.yaml"))
                    .contains("toReceive"));

            commands.run("orphan frr-k8s", helm);
            commands.run("upgrade beside frr-k8s", helm);
            commands.runForNode("replace speaker beside frr-k8s", helm, NODE);
            // An early attempt to finish finds no MetalLB speaker.
            commands.run("chart", helm);
            assertEquals(pod, frrK8s("pods"));
            assertEquals(needed, neededObjects());
            assertMayWatch();

            commands.runForNode("stop frr-k8s", helm, NODE);
            String notes = commands.run("chart", helm);
            cluster.assertMigrated();
            assertEquals(
                    "", frrK8s("pods,serviceaccounts,configmaps,roles,rolebindings,clusterroles,clusterrolebindings"));
            assertTrue(notes.contains("FRRConfiguration metallb-system/learn-routes"), notes);

            cluster.kubectl("delete", "frrconfiguration", "learn-routes", "-n", SYSTEM);
            commands.run("chart", helm);
            ChartCluster.await(this::frrCrds, () -> frrCrds().isEmpty());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag("slow")
    void aRollbackAdoptsTheRemainingPods(int helm) {
        DocumentedCommands commands = prepare();
        try (var _ = new SimulatedNode(cluster, "garbagecollector")) {
            install(helm, PEER);
            String pod = awaitFrrK8sPod();
            commands.run("orphan frr-k8s", helm);
            commands.run("upgrade beside frr-k8s", helm);
            commands.run("back to the chart", helm);
            cluster.kubectl("rollout", "status", "daemonset/metallb-frr-k8s", "-n", SYSTEM, "--timeout=30s");
            assertEquals(pod, frrK8s("pods"));
            assertMayWatch();
        }
    }

    /** Argo CD renders the chart without access to the cluster, and applies the result. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @Tag("slow")
    void renderingWithoutPruningLeavesFrrK8sInPlace(int helm) {
        DocumentedCommands commands = prepare();
        try (var _ = new SimulatedNode(cluster, "garbagecollector")) {
            applyRendered(helm, metalLb);
            createObjects(PEER);
            String pod = awaitFrrK8sPod();
            String needed = neededObjects();
            commands.run("orphan frr-k8s", helm);
            applyRendered(
                    helm,
                    Charts.CHART,
                    "--values=" + directory.resolve("values.yaml"),
                    "--set=migration.enabled=true,speaker.updateStrategy.type=OnDelete");
            commands.runForNode("replace speaker beside frr-k8s", helm, NODE);
            assertEquals(pod, frrK8s("pods"));
            assertEquals(needed, neededObjects());

            commands.runForNode("stop frr-k8s", helm, NODE);
            assertEquals("", frrK8s("pods"));
            cluster.assertMigrated();
        }
    }

    private DocumentedCommands prepare() {
        assumeTrue(Binaries.chosenVersion().isEmpty(), "KUBERNETES provides only the API server");
        DocumentedCommands commands = new DocumentedCommands(
                cluster.server().kubeconfig(), directory, DocumentedCommands.PLACEHOLDER_REGISTRY);
        commands.run("add image", 3);
        return commands;
    }

    private void install(int helm, String... objects) {
        cluster.helm(helm).run("install", "metallb", metalLb, "-n", SYSTEM);
        createObjects(objects);
    }

    private void applyRendered(int helm, String chart, String... flags) {
        List<String> command = new ArrayList<>(List.of("template", "metallb", chart, "-n", SYSTEM, "--no-hooks"));
        command.addAll(List.of(flags));
        apply(cluster.helm(helm).run(command.toArray(String[]::new)));
    }

    private void createObjects(String... objects) {
        cluster.kubectl("wait", "--for=condition=Established", "crds", "--all");
        apply(METALLB_CONFIGURATION + "---\n" + String.join("---\n", objects));
    }

    private void apply(String objects) {
        cluster.kubectl("apply", "-n", SYSTEM, "-f", Charts.file(directory, objects));
    }

    private static void assertRejected(DocumentedCommands commands, int helm, String object) {
        String error = String.valueOf(assertThrows(AssertionError.class, () -> commands.run("chart", helm))
                .getMessage());
        assertTrue(error.contains(object), error);
        assertTrue(error.contains("delete daemonset metallb-frr-k8s --cascade=orphan"), error);
        assertFalse(error.contains("metallb-node-1"), error);
    }

    private void assertMayWatch() {
        for (String resource : List.of("frrconfigurations", "secrets")) {
            String user = "--as=system:serviceaccount:" + SYSTEM + ":metallb-frr-k8s-controller";
            assertEquals(
                    "yes",
                    cluster.kubectl("auth", "can-i", "watch", resource, "-n", SYSTEM, user)
                            .strip());
        }
    }

    private String awaitFrrK8sPod() {
        cluster.kubectl("rollout", "status", "daemonset", "-n", SYSTEM, "--timeout=60s");
        String pod = frrK8s("pods");
        assertEquals(1, pod.lines().count(), pod);
        return pod;
    }

    private String neededObjects() {
        String objects = frrK8s("serviceaccounts,configmaps,roles,rolebindings,clusterroles,clusterrolebindings") + "\n"
                + frrCrds();
        assertEquals(9, objects.lines().count(), objects);
        return objects;
    }

    /** Returns the UID and the data of each frr-k8s object of these kinds, one per line. */
    private String frrK8s(String kinds) {
        String format = "-o=jsonpath={range .items[*]}{.metadata.uid}{.metadata.deletionTimestamp}{.data}{'\\n'}{end}";
        return cluster.kubectl("get", kinds, "-n", SYSTEM, "-l", "app.kubernetes.io/name=frr-k8s", format)
                .strip();
    }

    private String frrCrds() {
        return String.join(
                "\n",
                cluster.kubectl("get", "crds", "-o=name")
                        .lines()
                        .filter(crd -> crd.contains("/frr"))
                        .toList());
    }
}
