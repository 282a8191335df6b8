package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.controller.Controller;
import dev.metallbj.lab.apiserver.ServiceAddresses;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code deploy/native} replaces MetalLB's manifests in place, under an overlay that was written for them. */
@Tag("chart")
class NativeManifestsIT {
    private static final Path NATIVE = ProjectFiles.get("deploy/native");

    /** Finds the workloads by name, by label, and with a strategic merge patch. */
    private static final String PATCHES = """
            patches:
            - target: {kind: DaemonSet, name: speaker}
              patch: |
                - {op: add, path: /spec/template/spec/containers/0/args/-, value: --ignore-exclude-lb}
            - target: {kind: Deployment, name: controller}
              patch: |
                - {op: add, path: /spec/template/spec/containers/0/args/-, value: --lb-class=lan}
            - target: {labelSelector: "app=metallb,component=speaker"}
              patch: |
                - {op: add, path: /spec/template/spec/containers/0/args/-, value: --lb-class=lan}
            - patch: |
                apiVersion: apps/v1
                kind: DaemonSet
                metadata: {name: speaker, namespace: metallb-system}
                spec: {template: {spec: {containers: [{name: speaker, env: [{name: PATCHED, value: "yes"}]}]}}}
            """;

    @TempDir
    Path directory = Path.of("");

    @Test
    void everyObjectOfMetalLbHasASuccessorWithItsNamesLabelsAndSelectors() throws IOException {
        RenderedObjects ours = RenderedObjects.of(Files.readString(NATIVE.resolve("metallb-native.yaml"))
                + Files.readString(NATIVE.resolve("roles.yaml")));
        RenderedObjects metalLb = RenderedObjects.of(Files.readString(Path.of(MetalLbFixture.manifests(directory))));
        metalLb.objects().forEach((name, theirs) -> {
            JsonNode successor = ours.get(name);
            for (String path : List.of(
                    "/spec/selector",
                    "/roleRef",
                    "/subjects",
                    "/spec/template/spec/serviceAccountName",
                    "/spec/template/spec/containers/0/name")) {
                assertEquals(theirs.at(path), successor.at(path), name + path);
            }
            for (String path : List.of(
                    "/metadata/labels", "/spec/template/metadata/labels", "/spec/template/metadata/annotations")) {
                assertTrue(
                        successor
                                .at(path)
                                .properties()
                                .containsAll(theirs.at(path).properties()),
                        name + path);
            }
            for (String path : List.of(
                    "/spec/template/spec/volumes",
                    "/spec/template/spec/containers/0/ports",
                    "/spec/template/spec/containers/0/volumeMounts")) {
                assertTrue(
                        successor
                                .at(path)
                                .findValues("name")
                                .containsAll(theirs.at(path).findValues("name")),
                        name + path);
            }
            // Old and new speakers must share the gossip key and discover each other.
            assertTrue(successor.findValues("secretName").containsAll(theirs.findValues("secretName")), name);
            assertTrue(successor.findParents("value").containsAll(theirs.findParents("value")), name);
        });
        assertTrue(ours.get("Role/controller")
                .findValues("resourceNames")
                .toString()
                .contains("[\"memberlist\"]"));
        assertTrue(
                ours.get("ClusterRole/metallb-system:controller").toString().contains("[\"metallb-controller\"]"),
                "the Lease");
        assertTrue(ours.get("Role/pod-lister")
                .findValues("resourceNames")
                .toString()
                .contains("[\"speaker\"]"));
    }

    @Test
    void theKustomizationEqualsThePlainFile() throws IOException {
        assertEquals(
                RenderedObjects.of(Files.readString(NATIVE.resolve("metallb-native.yaml")))
                        .objects(),
                kustomize(NATIVE, "").objects());
    }

    @Test
    void theHttpsBaseEqualsTheChartWithTheValuesThatKeepTheToken() throws IOException {
        String values = Charts.file(directory, DocumentedCommands.block("keep token"));
        String rendered = new ChartFiles(Helm.withoutCluster(directory))
                .render(Stream.concat(NativeManifests.VALUES.stream(), Stream.of("-f", values))
                        .toList());
        RenderedObjects expected = RenderedObjects.of(NativeRoles.renamed(NativeManifests.from(rendered)));
        RenderedObjects base = kustomize(ProjectFiles.get("deploy/native-https"), "");
        expected.objects().forEach((name, object) -> assertEquals(object, base.get(name), name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deploy/native", "deploy/native-https"})
    void patchesFindTheRolesByMetalLbsNames(String base) throws IOException {
        RenderedObjects patched = kustomize(ProjectFiles.get(base), """
                namespace: lb
                patches:
                - target: {kind: ClusterRole, name: "metallb-system:speaker"}
                  patch: |
                    - {op: add, path: /rules/-, value: {apiGroups: [""], resources: [patched], verbs: [get]}}
                - patch: |
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: Role
                    metadata: {name: pod-lister, namespace: metallb-system, labels: {patched: "yes"}}
                """);
        assertTrue(patched.get("ClusterRole/metallb-java:speaker").toString().contains("patched"));
        assertTrue(patched.get("Role/metallb-java-speaker").toString().contains("patched"));
        assertEquals(
                "[{\"kind\":\"ServiceAccount\",\"name\":\"speaker\",\"namespace\":\"lb\"}]",
                patched.get("RoleBinding/metallb-java-speaker").path("subjects").toString());
    }

    @ParameterizedTest
    @CsvSource({"deploy/native, controller", "deploy, metallb-controller"})
    void anOverlayCanSelectRecreate(String base, String name) throws IOException {
        RenderedObjects patched = kustomize(ProjectFiles.get(base), """
                patches:
                - patch: |
                    apiVersion: apps/v1
                    kind: Deployment
                    metadata: {name: %s, namespace: metallb-system}
                    spec: {strategy: {type: Recreate}}
                """.formatted(name));
        assertEquals(
                "{\"type\":\"Recreate\"}",
                patched.get("Deployment/" + name).at("/spec/strategy").toString());
    }

    @ParameterizedTest
    @CsvSource({"deploy/native, speaker", "deploy, metallb-speaker"})
    void theSpeakerMountsMetalLbsGossipConfigMap(String base, String name) throws IOException {
        JsonNode pod = kustomize(ProjectFiles.get(base), "").pod("DaemonSet/" + name);
        for (String part : List.of(
                "{\"configMap\":{\"name\":\"metallb-memberlist-config\",\"optional\":true},\"name\":\"memberlist-config\"}",
                "{\"mountPath\":\"/etc/metallb/memberlist\",\"name\":\"memberlist-config\"")) {
            assertTrue(pod.toString().contains(part), pod::toString);
        }
    }

    private RenderedObjects kustomize(Path base, String rest) throws IOException {
        Path relative = directory.toRealPath().relativize(base.toRealPath());
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: [" + relative + "]\n" + rest);
        return RenderedObjects.of(new Kubectl(ChartCluster.kubectlPath(), directory.resolve("none"))
                .run("kustomize", directory.toString()));
    }

    @Test
    void replacingOnlyTheBaseMigratesAndRollsBack() throws IOException {
        migrateAndRollBack("--server-side=false");
    }

    @Test
    @Tag("slow")
    void replacingOnlyTheBaseWorksWithServerSideApply() throws IOException {
        migrateAndRollBack("--server-side --force-conflicts");
    }

    private void migrateAndRollBack(String how) throws IOException {
        try (ChartCluster cluster = new ChartCluster(directory)) {
            String metalLb =
                    Path.of(MetalLbFixture.manifests(directory)).getFileName().toString();
            applyOverlay(cluster, metalLb, how);
            // MetalLB's controller would validate the pools, but it does not run here.
            cluster.kubectl("delete", "validatingwebhookconfigurations", "--all");
            UserObjects objects = UserObjects.create(cluster);
            applyOverlay(cluster, metalLb, how);
            MetalLbFixture.runControllerOnce(cluster);
            List<PodTemplateSpec> before = podTemplates(cluster);

            String ours = directory.toRealPath().relativize(NATIVE.toRealPath()).toString();
            applyOverlay(cluster, ours, how);
            List<PodTemplateSpec> migrated = podTemplates(cluster);
            Container speaker = container(migrated.getLast());
            assertEquals("localhost/metallb-java:" + ProjectFiles.version(), speaker.getImage());
            assertTrue(
                    speaker.getArgs().containsAll(List.of("--ignore-exclude-lb", "--lb-class=lan")), speaker::toString);
            assertTrue(speaker.getEnv().stream()
                    .anyMatch(variable -> variable.getName().equals("PATCHED")));
            assertControllerServesTheClass(cluster, container(migrated.getFirst()));
            objects.assertPreserved();

            applyOverlay(cluster, metalLb, how);
            assertEquals(before, podTemplates(cluster));
            objects.assertPreserved();

            // The migration left nothing of MetalLB in the Pods: a new installation has the same ones.
            cluster.kubectl("delete", "deployment/controller", "daemonset/speaker", "-n", SYSTEM);
            applyOverlay(cluster, ours, how);
            assertEquals(podTemplates(cluster), migrated);
        }
    }

    private static void assertControllerServesTheClass(ChartCluster cluster, Container container) {
        cluster.server().manifests().applyText("""
                apiVersion: v1
                kind: Service
                metadata: {name: lan}
                spec: {type: LoadBalancer, loadBalancerClass: lan, ports: [{port: 80}]}
                """, "default", Map.of());
        try (Controller controller = cluster.startController(container, "controller-0")) {
            ChartCluster.await(
                    () -> "an IP for the class, but " + controller.health().readinessFailures(),
                    () -> !ServiceAddresses.of(cluster.client(), "default", "lan")
                            .isEmpty());
        }
    }

    private void applyOverlay(ChartCluster cluster, String base, String how) throws IOException {
        Files.writeString(directory.resolve("kustomization.yaml"), "resources: [" + base + "]\n" + PATCHES);
        List<String> command = new ArrayList<>(List.of("apply", "-k", directory.toString()));
        command.addAll(List.of(how.split(" ")));
        cluster.kubectl(command.toArray(String[]::new));
    }

    /** Returns the controller's template and then the speaker's. */
    private static List<PodTemplateSpec> podTemplates(ChartCluster cluster) {
        var apps = cluster.client().apps();
        return List.of(
                apps.deployments()
                        .inNamespace(SYSTEM)
                        .withName("controller")
                        .require()
                        .getSpec()
                        .getTemplate(),
                apps.daemonSets()
                        .inNamespace(SYSTEM)
                        .withName("speaker")
                        .require()
                        .getSpec()
                        .getTemplate());
    }

    private static Container container(PodTemplateSpec template) {
        return template.getSpec().getContainers().getFirst();
    }
}
