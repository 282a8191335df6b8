package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.metallbj.lab.cluster.ClusterNode;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.cluster.LocalCluster;
import dev.metallbj.lab.cluster.NeedsCluster;
import dev.metallbj.lab.cluster.product.Installation;
import dev.metallbj.lab.demo.Check;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.project.Release;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the plugin with real port forwarding, first against the previous release and then, after an upgrade, against this
 * version. The user {@code viewer} has exactly the chart's Role. The user {@code operator} may also patch Services.
 */
@NeedsCluster
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("release")
class PluginE2eIT {
    private static final String SERVICE = "default/" + Installation.SERVICE;
    private static final String SYSTEM = Installation.NAMESPACE;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String BINDINGS = """
            apiVersion: rbac.authorization.k8s.io/v1
            kind: RoleBinding
            metadata: {name: plugin-users}
            roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: metallb-plugin}
            subjects: [{kind: User, name: viewer}, {kind: User, name: operator}]
            """;

    /** A Service with an endpoint. No test connects to it. */
    private static final String EXTRA_SERVICE = """
            apiVersion: v1
            kind: Service
            metadata: {name: NAME}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: discovery.k8s.io/v1
            kind: EndpointSlice
            metadata: {name: NAME, labels: {kubernetes.io/service-name: NAME}}
            addressType: IPv4
            endpoints: [{addresses: [203.0.113.1], nodeName: node-a, conditions: {ready: true}}]
            ports: [{port: 80}]
            """;

    @AutoClose
    private LocalCluster cluster;

    @AutoClose
    private Plugin viewer;

    @AutoClose
    private Plugin operator;

    @AutoClose
    private Plugin admin;

    private Installation installation;
    private String ip;

    @BeforeAll
    void installTheRelease() throws IOException {
        Path release = Release.previous().build();
        cluster = LocalCluster.start(2, List.of(Installation.image(), release.resolve("image.tar")), _ -> {});
        installation = new Installation(cluster);
        installation.applyService();
        installation.installFrom(release.resolve("chart").toString(), "--set", "image.tag=before");
        installation.applyPool();
        ip = installation.awaitAddress();
        installation.awaitAnnouncer(ip);
        // This namespace has the name of a resource type, so "services/web" is ambiguous.
        for (String service : List.of("services/web", "shop/api", "shop/web")) {
            String[] name = service.split("/", -1);
            cluster.apiServer().manifests().createNamespace(name[0]);
            cluster.apiServer().manifests().applyText(EXTRA_SERVICE, name[0], Map.of("NAME", name[1]));
        }

        cluster.apiServer().manifests().applyText(BINDINGS, SYSTEM, Map.of());
        kubectl("create clusterrole mover --resource=services --verb=get,list,patch");
        kubectl("create clusterrolebinding mover --clusterrole=mover --user=operator");
        admin = Plugin.with(cluster.kubectl());
        viewer = pluginFor("viewer");
        operator = pluginFor("operator");
    }

    private Plugin pluginFor(String user) throws IOException {
        Kubectl kubectl = new Kubectl(
                cluster.kubectl().executable(),
                Files.copy(
                        cluster.kubectl().kubeconfig(),
                        cluster.run().directory().resolve(user + ".kubeconfig")));
        kubectl.run("config", "set", "users.admin.act-as", user);
        return Plugin.with(kubectl);
    }

    private String kubectl(String arguments) {
        return installation.kubectl(arguments.split(" "));
    }

    /** Repeats a command until its output has the text, because the speakers' reports arrive a little later. */
    private static Plugin.Result await(Plugin plugin, String arguments, String text) {
        return Check.await(
                TIMEOUT,
                "\"" + text + "\" from " + arguments,
                () -> plugin.run(arguments),
                result -> result.out().contains(text));
    }

    private static JsonNode json(Plugin.Result result) throws IOException {
        return new ObjectMapper().readTree(result.expect(0).out());
    }

    private ClusterNode otherThan(ClusterNode node) {
        return cluster.node(node.name().equals("node-a") ? "node-b" : "node-a");
    }

    /** Returns "NAMESPACE/NAME=NODE" for each announced Service. */
    private List<String> placement() {
        return Stream.of(kubectl("get servicel2statuses -n " + SYSTEM + " -ojsonpath={range.items[*]}"
                                + "{.status.serviceNamespace}/{.status.serviceName}={.status.node},{end}")
                        .strip()
                        .split(","))
                .sorted()
                .toList();
    }

    private void moveAllToNodeA(Plugin plugin) {
        for (String service : List.of(SERVICE, "services/web", "shop/api", "shop/web")) {
            plugin.run("move " + service + " node-a").expect(0);
        }
    }

    @Test
    @Order(1)
    void releasedCommandsWorkWithTheReleasedController() throws IOException {
        ClusterNode node = installation.awaitAnnouncer(ip);
        await(admin, "status", "4 of 4 IPs announced").expect(0, "node-a", "node-b");
        admin.run("doctor").expect(0);
        admin.run("why " + SERVICE).expect(0, node.name());
        admin.run("why missing").expectError(1, "default/missing");
        assertEquals(
                ip, json(admin.run("who " + ip + " -o json")).path("address").asText());
        admin.run("what-if " + node.name()).expect(0, SERVICE);
        admin.run("move " + SERVICE + " " + otherThan(node).name()).expect(0, SERVICE, node.name(), "1 Service moved.");
        await(admin, "history", SERVICE).expect(0);
        moveAllToNodeA(admin);
        admin.run("spread").expect(0, "2 Services moved.");
    }

    @Test
    @Order(2)
    void uiReconnectsAfterAnUpgradeAndStopsOnSigterm() {
        Process ui = admin.start("ui --port 0");
        try {
            String url = Check.await(TIMEOUT, "a URL", admin::output, text -> text.contains("Ctrl-C"))
                    .replaceAll("(?s).*(http://localhost:\\d+/).*", "$1");
            awaitResponse(url, "<html");
            installation.upgrade();
            kubectl("rollout status daemonset/metallb-speaker -n " + SYSTEM);
            awaitResponse(url + "version", "Controller:");
        } finally {
            ui.destroy();
            admin.finish(ui);
        }
    }

    private static void awaitResponse(String url, String text) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .timeout(Duration.ofSeconds(5))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            Check.await(
                    TIMEOUT,
                    text + " from " + url,
                    () -> {
                        try {
                            return client.send(request, BodyHandlers.ofString()).body();
                        } catch (IOException e) {
                            return e.toString();
                        } catch (InterruptedException e) {
                            throw new IllegalStateException(e);
                        }
                    },
                    body -> body.contains(text));
        }
    }

    @Test
    @Order(3)
    void theShippedRoleIsEnoughToDiagnose() {
        await(viewer, "status", "4 of 4 IPs announced").expect(0, "node-a", "node-b");
        viewer.run("doctor").expect(0, "passed");
        ClusterNode node = installation.awaitAnnouncer(ip);
        String mac = cluster.client().arp(ip).getFirst().mac().toString();
        await(viewer, "who " + ip, "eth0").expect(0, SERVICE, node.name(), mac);
        viewer.run("what-if " + node.name()).expect(0, SERVICE, otherThan(node).name());
        viewer.run("why " + ip).expect(0, SERVICE + " is announced by " + node.name());
        viewer.run("why svc/" + Installation.SERVICE).expect(0, SERVICE);
        viewer.run("why services/web").expect(0, "services/web is announced");
        viewer.run("why services/web -nshop").expect(0, "shop/web is announced");
        viewer.run("why kubernetes").expect(1, "ClusterIP");
        viewer.run("why missing").expectError(1, "default/missing");
    }

    @Test
    @Order(3)
    void theReportContainsTheLogsIfTheUserMayReadThem(@TempDir Path directory) {
        String archive = directory.resolve("admin.tar.gz").toString();
        admin.run("report --file " + archive).expect(0, "Wrote");
        String logs = Commands.run("tar", "-xOzf", archive, "--wildcards", "*/logs/*");
        assertTrue(logs.contains("controller starting") && logs.contains("speaker starting"), logs);
        viewer.run("report --file " + directory.resolve("viewer.tar.gz")).expect(0, "Could not read", "pods/log");
    }

    @Test
    @Order(4)
    void listsServicesPoolsNodesAndVersions() throws IOException {
        assertFalse(viewer.run("services").expect(0, ip, "default-pool").out().contains("api"));
        viewer.run("services -A -o wide").expect(0, "NAMESPACE", "shop", "80/TCP");
        JsonNode shop = json(viewer.run("services -n shop --pool default-pool -ojson"));
        assertEquals(2, shop.path("items").size());
        assertEquals(
                shop,
                new YAMLMapper().readTree(viewer.run("services -n shop -oyaml").out()));
        assertEquals(
                placement().stream().filter(entry -> entry.endsWith("=node-b")).count(),
                json(viewer.run("services -A --node node-b -ojson"))
                        .path("items")
                        .size());
        viewer.run("pools").expect(0, "default-pool");
        viewer.run("nodes").expect(0, "node-a", "node-b");
        viewer.run("version").expect(0, "Plugin: " + ProjectFiles.version(), "Controller: " + ProjectFiles.version());
    }

    @Test
    @Order(5)
    void moveListsWhatItMovesAndNeedsPermissionToPatch() {
        ClusterNode from = installation.awaitAnnouncer(ip);
        ClusterNode to = otherThan(from);
        String move = "move " + SERVICE + " " + to.name();
        viewer.run(move + " --dry-run").expect(0, SERVICE, from.name(), to.name(), "1 Service would move");
        viewer.run(move).expectError(1, "permission denied", "services");
        viewer.run(move + " --dry-run=server").expectError(1, "permission denied", "services");
        operator.run(move + " --dry-run=server").expect(0, "1 Service would move");
        operator.run("move " + SERVICE + " node-z").expectError(1, "node-z");
        assertEquals(from, installation.awaitAnnouncer(ip));

        operator.run(move + " -o yaml").expect(0, "dryRun: false", "from: \"" + from.name(), "to: \"" + to.name());
        installation.awaitAnnouncer(ip, to, Duration.ofSeconds(1));
        await(viewer, "history -n default", SERVICE).expect(0, from.name(), to.name());
    }

    @Test
    @Order(6)
    void spreadMovesWhatItsDryRunListsAndOnlyInTheNamespace() throws IOException {
        moveAllToNodeA(operator);
        List<String> before = placement();
        operator.run("spread -n kube-public").expect(0, "No Service moved.");
        JsonNode plan = json(viewer.run("spread -n shop --dry-run -o json")).path("moves");
        assertEquals(before, placement());

        assertEquals(plan, json(operator.run("spread -n shop -o json")).path("moves"));
        assertEquals(
                List.of(SERVICE + "=node-a", "services/web=node-a", "shop/api=node-b", "shop/web=node-b"), placement());
    }

    @Test
    @Order(7)
    void uiReportsAPortInUse() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            viewer.run("ui --port " + taken.getLocalPort())
                    .expectError(1, "local port " + taken.getLocalPort() + " is in use");
        }
    }

    @Test
    @Order(9)
    void theViewRoleReadsOurResourcesExceptPeersAndCannotForwardPorts() {
        kubectl("create clusterrolebinding reader --clusterrole=view --user=reader");
        String rules = kubectl("auth can-i --list --as reader -n " + SYSTEM);
        List<String> unreadable = kubectl("get crds -o name")
                .lines()
                .map(crd -> crd.substring(crd.indexOf('/') + 1))
                .filter(resource -> !rules.contains(resource))
                .toList();
        assertEquals(List.of("bgppeers.metallb.io"), unreadable);
        admin.run("status --as reader").expectError(1, "permission denied", "pods/portforward");
    }

    @Test
    @Order(10)
    void withoutAControllerItPrintsWhatTheApiServerKnows() {
        kubectl("scale --replicas=0 deployment/metallb-controller -n " + SYSTEM);
        kubectl("wait --for=delete pod -l app.kubernetes.io/component=controller -n " + SYSTEM);
        String state = viewer.run("status")
                .expectError(1, "no controller Pod found")
                .expect(1, "metallb-speaker-", "speaker-node-a", "default-pool")
                .out();
        assertFalse(state.contains("orbidden"), state);
        admin.run("why " + SERVICE).expect(1, ip, "metallb.io/Assigned");
        assertTrue(viewer.run("who " + ip).expect(1).err().contains("kubectl logs"));
    }
}
