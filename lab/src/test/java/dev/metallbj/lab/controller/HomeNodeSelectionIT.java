package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static dev.metallbj.lab.controller.ControllerCluster.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the controller chooses home nodes. The test writes the objects of the kubelets and the speakers. */
@Tag("api")
class HomeNodeSelectionIT {
    private static final String HOME = "metallb.io/home";

    /** The shortened home correction delay, plus time for a busy machine. */
    private static final Duration CORRECTION_TIMEOUT = Duration.ofSeconds(30);

    private static ControllerCluster cluster;
    private static int number;

    @TempDir
    Path directory = Path.of("");

    private String shop = "";

    @BeforeAll
    static void startCluster() {
        cluster = ControllerCluster.start();
        cluster.shortenTimers(Duration.ofSeconds(10));
        for (String node : List.of("a", "b", "c", "cordoned", "excluded")) {
            SpeakerNodes.createNode(cluster, node);
            SpeakerNodes.createSpeakerPod(cluster, node, "0.2.0");
        }
        SpeakerNodes.createNode(cluster, "silent");
        cluster.applyPool("green", "192.0.2.0/24", "2001:db8::/120");
        SpeakerNodes.advertiseAll(cluster);
        cluster.runController();
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void createNamespace() {
        shop = cluster.createNamespace("homes-" + ++number);
    }

    @AfterEach
    void removeAll() {
        cluster.client().services().inNamespace(shop).delete();
        cluster.awaitMetric("metallb_allocator_addresses_in_use_total{pool=\"green\"}", 0);
    }

    @Test
    void theHomeNodeIsSetAndRemovedWithTheIp() {
        List<String> names = create(6);
        assertEquals(Map.of("a", 2, "b", 2, "c", 2), countByHome(names));
        Service web = cluster.get(shop, names.getFirst());
        assertTrue(web.getMetadata().getAnnotations().containsKey("metallb.io/address-history"));
        assertEquals(2, writers(web), "one write by the user and one by the controller");

        cluster.changeToClusterIp(shop, names.getFirst());
        await("no home", () -> home(names.getFirst()).isEmpty());
        assertEquals(List.of(), cluster.ips(shop, names.getFirst()));
    }

    @Test
    void theDocumentedCommandRebalancesHomeNodes() throws Exception {
        List<String> names = create(9);
        cluster.create(shop, "inner", spec(one -> one.withType("ClusterIP").withAllocateLoadBalancerNodePorts(null)));
        for (String name : names) {
            run(documentedCommand("annotate service NAME")
                    .replace("NAME", name + " -n " + shop)
                    .replace("NODE", "a"));
        }
        await("all Services have the same home node", () -> countByHome(names).equals(Map.of("a", 9)));
        assertTrue(run(documentedCommand("get services")).contains(home(names.getFirst())));

        String spread = documentedCommand("annotate services");
        // The documentation gives this variant for older Kubernetes versions.
        run(
                cluster.server().minorVersion() < 31
                        ? spread.replace(
                                "-A --field-selector spec.type=LoadBalancer",
                                "-n " + shop + " " + String.join(" ", names))
                        : spread);
        await("the home nodes are balanced", () -> countByHome(names).equals(Map.of("a", 3, "b", 3, "c", 3)));
        assertEquals("", home("inner"));
    }

    /** The home nodes are cleared and the speakers report while the controller is down. */
    @Test
    @Tag("slow")
    void speakerReportsAreProcessedAfterARestart() throws Exception {
        List<String> names = create(6);
        Map<String, String> before = new TreeMap<>();
        names.forEach(name -> before.put(name, home(name)));
        cluster.stopController();
        cluster.runController();
        cluster.create(shop, "late");
        await("a home", () -> !home("late").isEmpty());
        names.forEach(name -> assertEquals(before.get(name), home(name), "a restart writes nothing"));

        cluster.stopController();
        for (int i = 0; i < 3; i++) {
            annotate(names.get(i), "");
            cluster.removeCondition(shop, names.get(i), "metallb.io/Home");
        }
        // One node announces four Services: three have no home node, and one has a different home node.
        String other = names.subList(3, 6).stream()
                .filter(name -> !node(name, "").equals("b"))
                .findFirst()
                .orElseThrow();
        List<String> moved = List.of(names.get(0), names.get(1), names.get(2), other);
        moved.forEach(name -> announce("b", name));

        // An isolated node left a report and a status behind, but the home node still announces the Service.
        String healthy = names.subList(3, 6).stream()
                .filter(name -> !name.equals(other))
                .findFirst()
                .orElseThrow();
        announce(node(healthy, ""), healthy);
        announce("cordoned", healthy);
        // The home node died and left its status behind. A speaker that is gone left a report behind.
        announce("silent", "late");
        announce("cordoned", "late");
        reportAwayFromHome("silent", List.of("late"));
        reportAwayFromHome("cordoned", List.of(healthy, "late"));
        reportAwayFromHome("b", moved);

        cluster.runController();
        assertTrue(!Await.until(Duration.ofSeconds(5), () -> node(other, "").equals("b")), "not confirmed yet");
        assertEquals("", home(names.getFirst()));
        assertTrue(
                Await.until(CORRECTION_TIMEOUT, () -> node(other, "").equals("b")),
                () -> countByHome(names).toString());
        await("homes for all", () -> !countByHome(names).containsKey(""));
        await("the dead node's status is ignored", () -> node("late", "").equals("cordoned"));
        assertFalse(
                Await.until(Duration.ofSeconds(3), () -> !home(healthy).equals(before.get(healthy))),
                "a stale report moves nothing");
    }

    /** Writes the ServiceL2Status that the speaker of this node would write. */
    private void announce(String node, String service) {
        String name = "l2-" + node + "-" + shop + "-" + service;
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: ServiceL2Status
                metadata:
                  name: %s
                  labels: {metallb.io/node: %s, metallb.io/service-name: %s, metallb.io/service-namespace: %s}
                """.formatted(name, node, service, shop), SYSTEM, Map.of());
        cluster.client()
                .genericKubernetesResources("metallb.io/v1beta1", "ServiceL2Status")
                .inNamespace(SYSTEM)
                .withName(name)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"node": "%s", "serviceName": "%s", "serviceNamespace": "%s"}}""".formatted(node, service, shop));
    }

    /** Writes the ConfigurationState in which a speaker reports Services that it announces away from home. */
    private void reportAwayFromHome(String node, List<String> services) {
        String names = String.join(
                ", ", services.stream().map(name -> shop + "/" + name).sorted().toList());
        cluster.server().manifests().applyText("""
                apiVersion: metallb.io/v1beta1
                kind: ConfigurationState
                metadata:
                  name: speaker-%s
                  labels: {metallb.io/component-type: speaker, metallb.io/node-name: %s}
                """.formatted(node, node), SYSTEM, Map.of());
        cluster.client()
                .genericKubernetesResources("metallb.io/v1beta1", "ConfigurationState")
                .inNamespace(SYSTEM)
                .withName("speaker-" + node)
                .subresource("status")
                .patch(PatchContext.of(PatchType.JSON_MERGE), """
                        {"status": {"result": "Valid", "conditions": [
                          {"type": "configReconcilerValid", "status": "True", "reason": "Reconciled", "message": "",
                           "lastTransitionTime": "2026-01-01T00:00:00Z"},
                          {"type": "servicesAwayFromHome", "status": "True", "reason": "AnnouncedHere", "message": "%s",
                           "lastTransitionTime": "2026-01-01T00:00:00Z"}]}}""".formatted(names));
    }

    private List<String> create(int count) {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            names.add("web-" + i);
            cluster.create(shop, "web-" + i);
        }
        await("homes", () -> !countByHome(names).containsKey(""));
        return names;
    }

    /** Counts the managedFields entries. A later write would add an entry with its own timestamp. */
    private static int writers(Service service) {
        return service.getMetadata().getManagedFields().size();
    }

    private void annotate(String name, String home) {
        cluster.client()
                .services()
                .inNamespace(shop)
                .withName(name)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"" + HOME + "\": \"" + home + "\"}}}");
    }

    /** Returns the kubectl command in docs/concepts/layer2.md that starts with the given arguments. */
    private static String documentedCommand(String begin) throws IOException {
        String page = Files.readString(ProjectFiles.get("docs/concepts/layer2.md"));
        int start = page.indexOf("`kubectl " + begin) + 1;
        assertTrue(start > 0, begin);
        return page.substring(start, page.indexOf('`', start));
    }

    /** Runs a shell command and returns its output. */
    private String run(String command) throws Exception {
        Path output = directory.resolve("output.txt");
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        Path binDirectory = Binaries.find().kubectl().resolveSibling(".");
        shell.environment().put("KUBECONFIG", cluster.server().kubeconfig().toString());
        shell.environment().merge("PATH", binDirectory.toString(), (path, first) -> first + ":" + path);
        Process process = shell.start();
        assertTrue(process.waitFor(60, TimeUnit.SECONDS), command);
        String printed = Files.readString(output);
        assertEquals(0, process.exitValue(), command + "\n" + printed);
        return printed;
    }

    private String home(String name) {
        return Objects.requireNonNullElse(
                        cluster.get(shop, name).getMetadata().getAnnotations(), Map.<String, String>of())
                .getOrDefault(HOME, "");
    }

    private String node(String name, String none) {
        String home = home(name);
        return home.contains("@") ? home.substring(0, home.indexOf('@')) : none;
    }

    private Map<String, Integer> countByHome(List<String> names) {
        Map<String, Integer> countByHome = new TreeMap<>();
        names.forEach(name -> countByHome.merge(node(name, ""), 1, Integer::sum));
        return countByHome;
    }
}
