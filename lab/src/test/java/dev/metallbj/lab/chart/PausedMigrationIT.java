package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.controller.bootstrap.migration.MigrationState;
import dev.metallbj.controller.bootstrap.migration.MigrationState.Permissions;
import dev.metallbj.controller.bootstrap.migration.MigrationState.RemainingPod;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that MetalLB's Pods keep what they need until the last one has gone, and that nothing is kept for longer. */
@Tag("chart")
class PausedMigrationIT {
    private static final String FRR_CRD = "frrconfigurations.frrk8s.metallb.io";

    @TempDir
    static Path directory = Path.of("");

    @AutoClose
    private static ChartCluster cluster;

    private static DocumentedCommands commands;

    @BeforeAll
    static void start() {
        cluster = new ChartCluster(directory);
        commands = new DocumentedCommands(cluster, directory);
    }

    @AfterEach
    void remove() {
        cluster.kubectl("delete", "pods", "--all", "-n", SYSTEM);
        cluster.kubectl("delete", "clusterroles,clusterrolebindings", "-l", "app=metallb");
        cluster.reset();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void helmKeepsThePermissionsAndObjectsWhileAMetalLbPodExists(int version) throws IOException {
        String metalLb = MetalLbFixture.chart(directory, "0.16." + version, List.of());
        Files.writeString(Path.of(metalLb, "files/crds/frr.yaml"), crd("FRRConfiguration", "frrk8s.metallb.io"));
        Helm helm = cluster.helm(version);
        helm.run("install", "metallb", metalLb, "-n", SYSTEM);
        createSpeakerPod("metallb-speaker");
        String kept = keptObjects();
        assertEquals(2, kept.lines().count(), kept);

        // At the second upgrade, only the Pod is left of MetalLB.
        for (int upgrade = 0; upgrade < 2; upgrade++) {
            commands.run("chart", version);
            assertAllGranted("metallb-");
            assertEquals(kept, keptObjects());
        }
        assertEquals(
                List.of(new RemainingPod("old", List.of())), state("metallb-").pods());

        cluster.kubectl("delete", "pod", "old", "-n", SYSTEM);
        createSpeakerPod("metallb-speaker");
        assertEquals(new MigrationState(List.of(), Permissions.OF_METALLB, List.of()), state("metallb-"));
        commands.run("chart", version);
        assertNarrow("metallb-");
        assertEquals("", keptObjects());
    }

    /** Helm compares with the last deployed revision, which is MetalLB's and does not contain the migration's roles. */
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void repeatingAFailedUpgradeRemovesThePermissions(int version) {
        Helm helm = cluster.helm(version);
        helm.run("install", "metallb", MetalLbFixture.chart(directory, "0.15.2", List.of()), "-n", SYSTEM);
        helm.tryRun("upgrade", "metallb", Charts.CHART, "-n", SYSTEM, "--wait", "--timeout=1s");
        assertTrue(helm.run("status", "metallb", "-n", SYSTEM).contains("STATUS: failed"));
        assertEquals(8, migrationRoles().size());

        commands.run("chart", version);
        assertEquals(List.of(), migrationRoles());
        assertNarrow("metallb-");
    }

    private static List<String> migrationRoles() {
        return cluster.kubectl("get", "clusterroles,clusterrolebindings,roles,rolebindings", "-n", SYSTEM, "-o=name")
                .lines()
                .filter(name -> name.endsWith("-migration"))
                .toList();
    }

    @Test
    void aNewInstallationIsNarrowAndOneValueServesToolsThatOnlyRender() {
        cluster.upgrade(Charts.CHART, "");
        assertNarrow("metallb-");
        String rendered = Charts.render(
                        cluster.helm(), directory, "migration: {enabled: true}", "--show-only=templates/migration.yaml")
                .text();
        cluster.kubectl("apply", "-f", Charts.file(directory, rendered));
        assertAllGranted("metallb-");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--server-side=false", "--server-side"})
    void theNativeManifestsLeaveMetalLbsRolesInPlace(String how) {
        cluster.kubectl("apply", how, "-f", MetalLbFixture.manifests(directory));
        grantMetalLbsRules();
        createSpeakerPod("speaker");

        cluster.kubectl("apply", how, "-k", ProjectFiles.get("deploy/native").toString());
        assertAllGranted("");
        assertEquals(1, state("").pods().size());

        cluster.kubectl("delete", "pod", "old", "-n", SYSTEM);
        commands.run("remove roles", 3);
        assertNarrow("");

        // Pruning would have had the same effect as those commands.
        cluster.kubectl("apply", how, "-k", ProjectFiles.get("deploy/migration").toString());
        assertAllGranted("");

        cluster.kubectl("apply", how, "-f", MetalLbFixture.manifests(directory));
        commands.run("remove our roles", 3);
        assertEquals(
                "controller pod-lister",
                cluster.kubectl("get", "roles", "-n", SYSTEM, "-o=jsonpath={..metadata.name}")
                        .strip());
    }

    @Test
    void helmRejectsTheTagOfARunningMetalLbInAnotherRepository() {
        cluster.upgrade(MetalLbFixture.chart(directory, "0.15.2", List.of()), "");
        String values = "{image: {repository: registry.example/metallb-java}, speaker: {image: {tag: v0.15.2}}}";
        IllegalStateException e =
                assertThrows(IllegalStateException.class, () -> cluster.upgrade(Charts.CHART, values));
        assertTrue(String.valueOf(e.getMessage()).contains("speaker.image.tag is v0.15.2"), e::getMessage);
    }

    @Test
    void anAddressPoolStopsHelmAndTheControllerUntilItIsConverted() throws IOException {
        String metalLb = MetalLbFixture.chart(directory, "0.13.12", List.of());
        Files.writeString(Path.of(metalLb, "files/crds/legacy.yaml"), crd("AddressPool", "metallb.io"));
        cluster.upgrade(metalLb, "");
        UserObjects.create(cluster);
        cluster.kubectl("delete", "validatingwebhookconfigurations", "--all");
        ChartCluster.await(() -> "the AddressPool is created", PausedMigrationIT::createsAddressPool);
        cluster.upgrade(metalLb, "");
        cluster.kubectl("patch", "service", "web", "--subresource=status", "--type=merge", "-p", """
                {"status": {"loadBalancer": {"ingress": [{"ip": "203.0.113.5"}]}}}""");

        AssertionError rejected = assertThrows(AssertionError.class, () -> commands.run("chart", 3));
        assertTrue(String.valueOf(rejected.getMessage()).contains("kind AddressPool"), rejected::getMessage);
        assertEquals(
                "quay.io/metallb/controller:v0.13.12",
                cluster.controllerContainer().getImage());

        // With manifests, nothing stops the migration before the controller starts.
        var container = cluster.controllerContainer();
        container.setArgs(List.of("--webhook-mode=disabled", "--status-page-port=0"));
        try (Controller _ = cluster.startController(container, "controller-0")) {
            ChartCluster.await(
                    () -> "an Event on the AddressPool",
                    () -> cluster.kubectl("get", "events", "-n", SYSTEM).contains("the controller assigns no IPs"));
            cluster.kubectl("create", "service", "loadbalancer", "new", "--tcp=80");
            String pools = printedObjects("print pools", 3);
            assertEquals(pools, printedObjects("print pools", 4));
            assertEquals(List.of(), ServiceAddresses.of(cluster.client(), "default", "new"));

            Files.writeString(directory.resolve("pools.yaml"), pools);
            commands.run("replace pools", 3);
            ChartCluster.await(
                    () -> "an IP for the new Service",
                    () -> !ServiceAddresses.of(cluster.client(), "default", "new")
                            .isEmpty());
            assertEquals(List.of("203.0.113.5"), ServiceAddresses.of(cluster.client(), "default", "web"));
        }
        assertEquals(
                "false",
                cluster.kubectl("get", "ipaddresspool", "legacy", "-n", SYSTEM, "-o=jsonpath={.spec.autoAssign}")
                        .strip());
        commands.run("chart", 3);
        cluster.assertMigrated();
    }

    @Test
    void convertsAConfigMapConfiguration() {
        String config = "address-pools: [{name: old, protocol: layer2, addresses: [203.0.113.0/28]}]";
        cluster.kubectl("create", "configmap", "config", "-n", SYSTEM, "--from-literal=config=" + config);
        String pools = printedObjects("convert ConfigMap", 3);
        assertEquals(pools, printedObjects("convert ConfigMap", 4));

        cluster.upgrade(Charts.CHART, "controller: {webhookMode: disabled}");
        UserObjects.awaitKinds(cluster);
        cluster.kubectl("apply", "-f", Charts.file(directory, pools));
        assertEquals(
                Set.of("IPAddressPool/old", "L2Advertisement/old"),
                cluster.uids().keySet());
    }

    /** Returns the objects in the error message of a command that fails on purpose. */
    private static String printedObjects(String marker, int helm) {
        String error = String.valueOf(assertThrows(AssertionError.class, () -> commands.run(marker, helm))
                .getMessage());
        assertTrue(error.contains("apiVersion:"), error);
        return error.substring(error.indexOf("apiVersion:"))
                .replaceAll("\nUse --debug .*", "")
                .strip();
    }

    /** The API server calls a deleted webhook until its cache is updated. */
    private static boolean createsAddressPool() {
        try {
            cluster.server().manifests().applyText("""
                    apiVersion: metallb.io/v1beta1
                    kind: AddressPool
                    metadata: {name: legacy}
                    spec: {protocol: layer2, addresses: [203.0.113.0/28], autoAssign: false}
                    """, SYSTEM, Map.of());
            return true;
        } catch (RuntimeException e) {
            return false;
        }
    }

    private static String crd(String kind, String group) {
        return """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %2$s.%3$s}
                spec:
                  group: %3$s
                  scope: Namespaced
                  names: {kind: %1$s, plural: %2$s}
                  versions:
                  - name: v1beta1
                    served: true
                    storage: true
                    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
                """.formatted(kind, kind.toLowerCase(java.util.Locale.ROOT) + "s", group);
    }

    /** Returns the UIDs of the objects that only MetalLB's chart has and that its speakers need, one per line. */
    private static String keptObjects() {
        return cluster.kubectl(
                        "get",
                        "configmap/metallb-frr-startup",
                        "crd/" + FRR_CRD,
                        "-n",
                        SYSTEM,
                        "--ignore-not-found",
                        "-o=jsonpath={range .items[*]}{.metadata.uid}{.metadata.deletionTimestamp}{'\\n'}{end}")
                .strip();
    }

    /** Creates the Pod {@code old} from the DaemonSet's current template. */
    private static void createSpeakerPod(String daemonSet) {
        PodTemplateSpec template = cluster.client()
                .apps()
                .daemonSets()
                .inNamespace(SYSTEM)
                .withName(daemonSet)
                .require()
                .getSpec()
                .getTemplate();
        cluster.client()
                .pods()
                .inNamespace(SYSTEM)
                .resource(new PodBuilder()
                        .withMetadata(
                                template.getMetadata().edit().withName("old").build())
                        .withSpec(template.getSpec())
                        .build())
                .create();
    }

    /** Completes the roles of the simulated manifests. */
    private static void grantMetalLbsRules() {
        MetalLbPermissions permissions = new MetalLbPermissions(cluster.client(), "");
        var rbac = cluster.client().rbac();
        Map.of("controller", "controller", "speaker", "pod-lister").forEach((component, role) -> {
            rbac.clusterRoles()
                    .withName("metallb-system:" + component)
                    .edit(live -> new ClusterRoleBuilder(live)
                            .withRules(permissions.rules(component, true))
                            .build());
            rbac.roles()
                    .inNamespace(SYSTEM)
                    .withName(role)
                    .edit(live -> new RoleBuilder(live)
                            .withRules(permissions.rules(component, false))
                            .build());
        });
    }

    private static void assertAllGranted(String prefix) {
        MetalLbPermissions permissions = new MetalLbPermissions(cluster.client(), prefix);
        ChartCluster.await(
                () -> "denied: " + permissions.denied(),
                () -> permissions.denied().isEmpty());
    }

    private static void assertNarrow(String prefix) {
        ChartCluster.await(() -> state(prefix).toString(), () -> state(prefix).equals(MigrationState.COMPLETE));
        String denied =
                new MetalLbPermissions(cluster.client(), prefix).denied().toString();
        assertTrue(denied.contains("speaker, isClusterWide=true, group=, resource=namespaces"), denied);
    }

    /** Returns what {@code doctor} sees, with the controller's service account. */
    private static MigrationState state(String prefix) {
        Config config = Config.fromKubeconfig(cluster.server().kubeconfig().toFile());
        config.setImpersonateUsername("system:serviceaccount:" + SYSTEM + ":" + prefix + "controller");
        try (KubernetesClient client = Clients.connect(config, "metallb-controller")) {
            return MigrationState.read(client, SYSTEM, "");
        }
    }
}
