package dev.metallbj.lab.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpServer;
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
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests the plugin's error messages, completion and kuberc handling, which need an API server but no kubelet. */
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

    private static final String KUBERC_HEADER = """
            apiVersion: kubectl.config.k8s.io/v1beta1
            kind: Preference
            """;

    private static final String KUBERC_DEFAULTS = KUBERC_HEADER + """
            aliases: [{name: get, command: version}]
            defaults:
            - command: get
              options:
              - {name: output, default: wide}
              - {name: all-namespaces, default: "true"}
              - {name: namespace, default: lb-two}
              - {name: selector, default: team=other}
              - {name: field-selector, default: metadata.name=other}
            - {command: annotate, options: [{name: dry-run, default: client}]}
            - {command: config view, options: [{name: output, default: json}, {name: namespace, default: other}]}
            - {command: port-forward, options: [{name: pod-running-timeout, default: 0s}]}
            """;

    private static final String ANNOUNCEMENT = """
            apiVersion: metallb.io/v1beta1
            kind: ServiceL2Status
            metadata:
              name: web
              labels: {metallb.io/service-namespace: shop, metallb.io/service-name: web}
            """;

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
    void kubercDefaultsDoNotChangeTheOutput() throws IOException {
        try (Plugin configured = Plugin.with(kubectl)) {
            Path kuberc = configured.writeKuberc(KUBERC_DEFAULTS);
            assertEquals(List.of("web"), configured.complete("why -n shop w"));
            for (String command : List.of("why web --installation lb-plain", "pools --installation lb-two")) {
                Plugin.Result expected = plugin.run(command);
                Plugin.Result actual = configured.run(command);
                assertEquals(expected.err(), actual.err());
                assertEquals(withoutAges(expected.out()), withoutAges(actual.out()));
            }
            plugin.run("pools --installation lb-two --kuberc " + kuberc).expectError(1, "does not respond", "Pending");
        }
    }

    @Test
    void kubercDefaultsForTheConnectionAndCredentialsApply() throws IOException {
        String beta = KUBERC_HEADER + "defaults: [{command: get, options: [%s]}]\n";
        String alpha = KUBERC_HEADER.replace("v1beta1", "v1alpha1") + "overrides: [{command: get, flags: [%s]}]\n";
        String wide = "{name: output, default: wide}, {name: no-headers, default: 'true'}, ";
        try (Plugin configured = Plugin.with(kubectl)) {
            for (String format : List.of(beta, alpha)) {
                configured.writeKuberc(format.formatted(wide + "{name: as, default: '007'}"));
                configured.run("pools").expectError(1, "permission denied", "User \"007\"");

                String context = "a\"b\\n ü😀 $HOME {{.}} %s: #";
                configured.writeKuberc(format.formatted(wide + "{name: context, default: '" + context + "'}"));
                configured.run("pools").expectError(1, "unknown kubeconfig context", context);

                configured.writeKuberc(format.formatted(wide + "{name: token, default: expired}"));
                configured.run("pools").expectError(1, "authentication failed");

                configured.writeKuberc(format.formatted(wide + "{name: field-selector, default: metadata.name=other}"));
                configured.run("pools --installation lb-two").expectError(1, "does not respond", "Pending");
            }
        }
    }

    private static String withoutAges(String tables) {
        return tables.replaceAll("\\b(\\d+[ms])+\\b", "").replaceAll(" +", " ");
    }

    @Test
    void kubercDefaultsDoNotAffectAMove() throws IOException {
        shared.server().manifests().createNamespace("metallb-system");
        shared.server().manifests().applyText(ANNOUNCEMENT, "metallb-system", Map.of());
        kubectl.run(
                "patch",
                "servicel2status/web",
                "--namespace=metallb-system",
                "--subresource=status",
                "--type=merge",
                "--patch={\"status\": {\"node\": \"node-b\"}}");
        HttpServer statusPage = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        statusPage.createContext("/move", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("0\nshop/web 192.0.2.1 node-a node-b\n".getBytes(UTF_8));
            }
        });
        statusPage.start();
        try (Plugin configured = Plugin.forwardingTo(statusPage.getAddress().getPort(), kubectl.kubeconfig())) {
            configured.writeKuberc(KUBERC_DEFAULTS);
            configured.run("move shop/web node-b").expect(0, "1 Service moved.");
        } finally {
            statusPage.stop(0);
        }
        String service = kubectl.run("get", "service/web", "--namespace=shop", "--output=yaml");
        assertTrue(service.contains("metallb.io/home: node-b"), service);
    }

    /** The lab's kubectl does not enforce the policy, so a credential plugin records the kuberc that kubectl uses. */
    @Test
    void theCredentialPluginPolicyRemainsInKuberc(@TempDir Path directory) throws IOException {
        Path recorded = directory.resolve("recorded");
        Path login = Files.writeString(directory.resolve("login"), """
                #!/bin/sh
                file=$(tr '\\0' '\\n' </proc/$PPID/cmdline | sed -n 's/^--kuberc=//p')
                [ "$KUBERC" = off ] || cat "${file:-$HOME/.kube/kuberc}" >"${0%/*}/recorded"
                """);
        Files.setPosixFilePermissions(login, PosixFilePermissions.fromString("rwx------"));
        // kubectl would shorten a command in the kubeconfig's own directory to a name, and search the PATH for it.
        Path kubeconfig = Files.copy(
                kubectl.kubeconfig(),
                Files.createDirectory(directory.resolve("kube")).resolve("config"));
        Kubectl withLogin = new Kubectl(kubectl.executable(), kubeconfig);
        withLogin.run(
                "config",
                "set-credentials",
                "login",
                "--exec-command=" + login,
                "--exec-api-version=client.authentication.k8s.io/v1beta1");
        try (Plugin configured = Plugin.with(withLogin)) {
            configured.writeKuberc(KUBERC_DEFAULTS
                    + "credentialPluginPolicy: Allowlist\ncredentialPluginAllowlist: [{name: " + login + "}]\n"
                    + "---\n" + KUBERC_HEADER + "credentialPluginPolicy: AllowAll\n");
            configured.run("pools --user login").expectError(1, "authentication failed");
        }
        JsonNode kuberc = new YAMLMapper().readTree(recorded.toFile());
        assertEquals("Allowlist", kuberc.path("credentialPluginPolicy").asText());
        assertEquals(
                login.toString(), kuberc.at("/credentialPluginAllowlist/0/name").asText());
    }

    @Test
    void kubectlDecidesAboutAnUnusableKuberc() throws IOException {
        try (Plugin configured = Plugin.with(kubectl)) {
            for (String text : List.of("defaults: [", KUBERC_HEADER.replace("v1beta1", "v99"))) {
                configured.writeKuberc(text);
                configured.run("pools --installation shop").expectError(1, "no controller Pod found");
            }
            configured.run("pools --kuberc /nonexistent").expectError(1, "kuberc", "/nonexistent");
        }
    }

    /** Each file selects a context that does not exist, so the error shows which one has applied. */
    @Test
    void thePluginUsesTheSameContextAsKubectl(@TempDir Path directory) throws IOException {
        String defaults = KUBERC_HEADER + "defaults: [{command: get, options: [{name: context, default: %s}, %s]}]\n";
        String wide = "{name: output, default: wide}";
        Path named = Files.writeString(directory.resolve("kuberc"), defaults.formatted("from-variable", wide));
        try (Plugin configured = Plugin.with(kubectl)) {
            configured.writeKuberc(defaults.formatted("from-home", "{name: no-headers, default: true}"));
            assertSameContext(configured);

            configured.writeKuberc(defaults.formatted("from-home", wide));
            for (String value : List.of("", "off", named.toString())) {
                configured.setVariable("KUBERC", value);
                assertSameContext(configured);
            }
        }
    }

    private static void assertSameContext(Plugin configured) {
        String expected = configured.runKubectl("get pods").err();
        String actual = configured.run("pools --installation shop").err();
        for (String context : List.of("from-home", "from-variable")) {
            assertEquals(expected.contains(context), actual.contains(context), expected + actual);
        }
    }

    @Test
    void kubercDefaultsAreFilteredAlsoIfKubercIsSet(@TempDir Path directory) throws IOException {
        try (Plugin configured = Plugin.with(kubectl)) {
            configured.writeKuberc(KUBERC_DEFAULTS);
            Path named = Files.writeString(directory.resolve("kuberc"), KUBERC_DEFAULTS);
            configured.setVariable("KUBERC", named.toString());
            configured.run("pools --installation lb-two").expectError(1, "does not respond", "Pending");
        }
    }

    /** For the context, the dispatcher acts as kubectl 1.33, which has no {@code --kuberc}. */
    @Test
    void aKubectlThatSelectsItsVersionByClusterWorks() throws IOException {
        String dispatcher = """
                #!/bin/sh
                case "$*" in
                  *--context=lab*--kuberc* | *--kuberc*--context=lab*) echo 'error: unknown flag: --kuberc' >&2 && exit 1 ;;
                  *--context=lab*) export KUBERC=off ;;
                esac
                exec 'KUBECTL' "$@"
                """;
        try (Plugin configured = Plugin.withWrapper(dispatcher, kubectl.kubeconfig())) {
            configured.writeKuberc(KUBERC_DEFAULTS);
            configured.run("pools --installation lb-two").expectError(1, "does not respond", "Pending");
            configured.run("pools --installation lb-two --context lab").expectError(1, "does not respond", "Pending");
        }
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
