package dev.metallbj.lab.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.apiserver.SharedApiServer;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.linux.Commands;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the plugin's error messages and completion, which need kubectl and an API server but no kubelet. */
@Tag("api")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PluginAccessIT {
    private static final String CONTROLLER_POD = """
            apiVersion: v1
            kind: ServiceAccount
            metadata: {name: default}
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: controller
              labels: {app.kubernetes.io/name: metallb, app.kubernetes.io/component: controller}
            spec:
              containers: [{name: controller, image: unused, ports: [{name: PORT_NAME, containerPort: 7480}]}]
            """;
    private static final String SERVICES = """
            apiVersion: v1
            kind: Service
            metadata: {name: web}
            spec: {type: LoadBalancer, ports: [{port: 80}]}
            ---
            apiVersion: v1
            kind: Service
            metadata: {name: worker}
            spec: {ports: [{port: 80}]}
            """;

    /** Each value that contains "hunter" must stay out of a report. */
    private static final String CREDENTIALS = """
            apiVersion: metallb.io/v1beta2
            kind: BGPPeer
            metadata:
              name: plain
              annotations:
                a.example/copy: "hunter1\\n\\nmetallb.io/x: hunter2\\n"
                metallb.io/kept: "yes"
                LONG_KEY: hunter3
            spec: {myASN: 64512, peerASN: 64513, peerAddress: 192.0.2.1, password: hunter4}
            ---
            apiVersion: metallb.io/v1beta2
            kind: BGPPeer
            metadata: {name: multiline}
            spec: {myASN: 64512, peerASN: 64513, peerAddress: 192.0.2.2, password: "hunter5\\n\\n- hunter6\\nholdTime: hunter7"}
            ---
            apiVersion: metallb.io/v1beta2
            kind: BGPPeer
            metadata: {name: with-secret}
            spec: {myASN: 64512, peerASN: 64513, peerAddress: 192.0.2.3, passwordSecret: {name: bgp}}
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: bgp, labels: {app.kubernetes.io/name: metallb}}
            stringData: {password: hunter8}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: speaker, labels: {app.kubernetes.io/name: metallb}}
            spec:
              containers:
              - {name: speaker, image: unused, env: [{name: HTTPS_PROXY, value: "http://user:hunter9@proxy.example"}]}
            """.replace("LONG_KEY", "a".repeat(63) + ".example/" + "b".repeat(63));

    @AutoClose
    private SharedApiServer shared;

    @AutoClose
    private Plugin plugin;

    private Kubectl kubectl;

    @BeforeAll
    void start() throws IOException {
        shared = SharedApiServer.onLoopback();
        LocalApiServer server = shared.server();
        kubectl = new Kubectl(Binaries.find().kubectl(), server.kubeconfig());
        plugin = Plugin.with(kubectl);
        Map.of("lb-one", "status-page", "lb-two", "status-page", "lb-plain", "monitoring")
                .forEach((namespace, port) -> {
                    server.manifests().createNamespace(namespace);
                    server.manifests().applyText(CONTROLLER_POD, namespace, Map.of("PORT_NAME", port));
                });
        server.manifests().createNamespace("shop");
        server.manifests().applyText(SERVICES, "shop", Map.of());
    }

    private void assertFails(String arguments, String... parts) {
        Plugin.Result result = plugin.run(arguments).expectError(1, parts);
        assertEquals("", result.out());
        assertFalse(result.err().contains("kubectl logs"), "the controller is not at fault");
    }

    @Test
    void reportsKubeconfigErrors() {
        assertFails("status --context it's", "unknown kubeconfig context", "it's");
        assertFails("why web --context nowhere", "unknown kubeconfig context", "nowhere");
        assertFails("status --kubeconfig /nonexistent", "cannot use the kubeconfig", "/nonexistent");
    }

    @Test
    void reportsAnUnreachableApiServer() throws IOException {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String server = "127.0.0.1:" + notListening.getLocalPort();
            assertFails("doctor --server https://" + server, "cannot reach the API server", server);
        }
    }

    @Test
    void reportsRejectedCredentials() {
        assertFails("status --token expired", "authentication failed");
    }

    @Test
    void reportsAMissingPermission() {
        assertFails("status --as guest", "permission denied", "guest", "list", "pods", "metallb-system");
        assertFails("status --as guest --installation lb-one", "permission denied", "lb-one");
        plugin.run("status --as guest -o json")
                .expect(1, "{\"error\": \"no controller answers\", \"reason\": \"Forbidden\"}");
    }

    @Test
    void reportsWhyNoControllerResponds() {
        plugin.run("pools --installation shop").expectError(1, "no controller Pod found in namespace shop");
        plugin.run("pools --installation lb-plain").expectError(1, "lb-plain serves no status page");
        plugin.run("pools --installation lb-two").expectError(1, "lb-two/controller does not respond", "Pending");
    }

    @Test
    void warnsIfThereAreSeveralInstallations() {
        plugin.run("pools").expectError(1, "warning", "lb-one, lb-two; using lb-one");
    }

    @Test
    void verbosityShowsTheRequestsOfKubectl() {
        assertTrue(plugin.run("pools --installation shop -v6").err().contains("/api/v1/namespaces/shop/pods"));
    }

    @Test
    void theReportOmitsCredentialsAndListsWhatItCouldNotRead(@TempDir Path directory) throws IOException {
        // kubectl apply also copies each password into an annotation.
        Path manifest = Files.writeString(directory.resolve("credentials.yaml"), CREDENTIALS);
        kubectl.run("apply", "-n", "lb-one", "-f", manifest.toString());
        Path archive = directory.resolve("report.tar.gz");
        plugin.run("report --installation lb-one --file " + archive)
                .expect(0, "Could not read:\n  the controller's diagnosis: controller Pod lb-one/controller", "Wrote");

        String content = Commands.run("tar", "-xOzf", archive.toString());
        assertFalse(content.contains("hunter") || content.contains("kind: Secret"), content);
        assertTrue(content.contains("name: web") && !content.contains("name: worker"), content);
        JsonNode peers = new YAMLMapper()
                .readTree(Commands.run("tar", "-xOzf", archive.toString(), "--wildcards", "*/bgppeers.yaml"));
        assertEquals(List.of("192.0.2.2", "192.0.2.1", "192.0.2.3"), peers.findValuesAsText("peerAddress"));
        assertEquals(List.of("REDACTED", "REDACTED"), peers.findValuesAsText("password"));
        assertEquals(
                "{\"metallb.io/kept\":\"yes\"}",
                peers.at("/items/1/metadata/annotations").toString());
        assertEquals("bgp", peers.at("/items/2/spec/passwordSecret/name").asText());

        plugin.run("report --file " + archive).expectError(1, "already exists");
    }

    @Test
    void theReportListsMissingPermissionsAndNeedsTheApiServer(@TempDir Path directory) {
        Path archive = directory.resolve("report.tar.gz");
        assertFails("report --token expired --file " + archive, "authentication failed");
        assertFalse(Files.exists(archive));
        plugin.run("report --as guest --file " + archive).expect(0, "resources/bgppeers.yaml: ", "logs: ", "forbidden");
        String list = Commands.run("tar", "-xOzf", archive.toString(), "--wildcards", "*/not-collected.txt");
        assertTrue(list.contains("resources/bgppeers.yaml: "), list);
    }

    @Test
    void completesNamesFromTheCluster() {
        assertEquals(List.of("shop"), plugin.complete("why -n sh"));
        assertEquals(List.of("web"), plugin.complete("why --context lab -nshop w"));
        assertEquals(List.of("svc/web"), plugin.complete("-n shop move svc/"));
        assertEquals(List.of("shop/web"), plugin.complete("why shop/"));
        assertEquals(List.of("lab"), plugin.complete("status --context "));
    }
}
