package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.metallbj.controller.Controller;
import dev.metallbj.lab.chart.Helm;
import dev.metallbj.lab.manual.ExampleRunner;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes the chart values and their objects under a Service, with the real webhook. Its IP must never change. */
@Tag("api")
@Tag("chart")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ValuesChangesIT {
    private static final String IP = "198.51.100.60";
    private static final String POOL = "{name: third, addresses: [198.51.100.48/28]}";
    private static final String RENAMED = POOL.replace("third", "renamed");
    private static final String ADVERTISEMENT = "{name: lan, ipAddressPools: [third]}";
    private static final String BAD_SELECTOR = "nodeSelectors: [{matchLabels: {'a b': c}}]";
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

    /** Values with one rejected object. */
    private record Mistake(String object, String pools, String advertisements) {}

    private static final List<Mistake> MISTAKES = List.of(
            new Mistake(
                    "IPAddressPool a", "{name: a, addresses: [198.51.100.48/28], autoassign: false}", ADVERTISEMENT),
            new Mistake(
                    "IPAddressPool b", "{name: b, addresses: [198.51.100.48/33]}", "{name: lan, ipAddressPools: [b]}"),
            new Mistake(
                    "IPAddressPool third", "{name: third, addresses: [198.51.100.63-198.51.100.48]}", ADVERTISEMENT),
            new Mistake(
                    "IPAddressPool c",
                    "{name: third, addresses: [198.51.100.48/29]}, {name: c, addresses: [198.51.100.56/99]}",
                    ADVERTISEMENT),
            new Mistake("IPAddressPool d", RENAMED + ", {name: d, addresses: [198.51.100.56/29]}", ADVERTISEMENT),
            new Mistake(
                    "IPAddressPool g",
                    "{name: g, addresses: [198.51.100.48/28], serviceAllocation: {priority: high}}",
                    ADVERTISEMENT),
            new Mistake("L2Advertisement e", POOL, "{name: e, ipaddresspools: [third]}"),
            new Mistake("L2Advertisement f", POOL, "{name: f, " + BAD_SELECTOR + "}"),
            new Mistake(
                    "L2Advertisement lan", RENAMED, "{name: lan, ipAddressPools: [renamed], " + BAD_SELECTOR + "}"));

    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.startDedicated();

    private final ExampleRunner runner = new ExampleRunner(cluster.server());
    private final WebhookRegistration registration = new WebhookRegistration(cluster.server());
    private final int webhookPort = FreePorts.next();
    private final int statusPort = FreePorts.next();
    private Path directory;
    private Map<String, String> working;

    @BeforeAll
    void start(@TempDir Path temporary) {
        directory = temporary;
        cluster.shortenTimers(GRACE_PERIOD);
        registration.create(webhookPort);
        applyValues(POOL, ADVERTISEMENT);
        startController();
        registration.awaitValidation();
        working = specs();
        assertEquals(List.of("IPAddressPool third", "L2Advertisement lan"), List.copyOf(working.keySet()));
        cluster.create("default", "web", annotated("loadBalancerIPs", IP));
        cluster.awaitIps("default", "web", IP);
        // Without the request, the Service would get the pool's first IP if it lost this one.
        runner.run("kubectl annotate service web metallb.io/loadBalancerIPs-");
    }

    @AfterEach
    void restoreValues() {
        applyValues(POOL, ADVERTISEMENT);
        await("the first values are in effect", () -> specs().equals(working));
        awaitError(String::isEmpty);
        assertEquals(List.of(IP), cluster.ips("default", "web"));
    }

    @Test
    void deletedAndEditedObjectsAreRestored() {
        for (String command : List.of(
                "delete ipaddresspool third",
                "patch ipaddresspool third --type=merge -p '{\"spec\": {\"addresses\": [\"198.51.100.32/27\"]}}'",
                "patch l2advertisement lan --type=merge -p '{\"spec\": {\"interfaces\": [\"eth9\"]}}'",
                "delete l2advertisement lan")) {
            String output = runner.run("kubectl -n metallb-system " + command + " 2>&1");
            // No webhook is registered for the deletion of an advertisement.
            assertEquals(!command.startsWith("delete l2"), output.contains("comes from the chart values"), output);
            await("undone: " + command, () -> specs().equals(working));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCopyStaysAndIsAdoptedOnlyByAnIdenticalEntry(boolean withManagedFields) {
        runner.run("kubectl -n metallb-system get ipaddresspool third -o yaml --show-managed-fields="
                + withManagedFields + " | sed 's/third/copy/; s/198.51.100/203.0.113/' | kubectl create -f -");
        Map<String, String> before = versions();
        assertTrue(before.containsKey("IPAddressPool copy"));
        String copy = ", {name: copy, addresses: [203.0.113.48/28]}";
        applyValues(POOL + copy.replace("/28", "/29"), ADVERTISEMENT);
        awaitError(error -> error.contains("IPAddressPool copy") && error.contains("not created from the values"));
        applyValues(POOL, ADVERTISEMENT);
        awaitError(String::isEmpty);
        assertEquals(before, versions());

        applyValues(POOL + copy, ADVERTISEMENT);
        await("the copy is adopted", () -> managers("copy").contains("metallb-values Apply"));
    }

    /** MetalLB's chart ignores these values, so they can differ from the objects that a migration finds. */
    @Test
    void leftoverValuesChangeNoExistingObject() {
        cluster.stopController();
        runner.run("kubectl delete validatingwebhookconfigurations --all");
        runner.run("kubectl -n metallb-system delete ipaddresspools,l2advertisements --all");
        cluster.server().manifests().applyText("""
                {apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: {name: third, labels: {zone: a}},
                 spec: {addresses: [198.51.100.48/28]}}
                ---
                {apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: {name: lan}, spec: {ipAddressPools: [third]}}
                """, SYSTEM, Map.of());
        registration.create(webhookPort);
        Map<String, String> before = versions();
        for (Mistake leftover : List.of(
                new Mistake(
                        "IPAddressPool third", "{name: third, addresses: [192.0.2.240-192.0.2.250]}", ADVERTISEMENT),
                new Mistake("IPAddressPool renamed", RENAMED, ADVERTISEMENT),
                new Mistake("IPAddressPool third", POOL.replace("}", ", protocol: layer2}"), ADVERTISEMENT),
                new Mistake("L2Advertisement lan", POOL, "{name: lan, interfaces: [eth9]}"),
                new Mistake("IPAddressPool third", POOL.replace("}", ", labels: {zone: b}}"), ADVERTISEMENT))) {
            cluster.stopController();
            applyValues(leftover.pools(), leftover.advertisements());
            startController();
            awaitError(error -> error.startsWith(leftover.object()) && !error.contains("failed calling webhook"));
            awaitDoctor(leftover.object() + ":");
            assertEquals(before, versions(), leftover::toString);
            assertFalse(managers("third").contains("metallb-values"));
        }
        // The other tests expect objects without a manifest.
        applyValues(POOL, ADVERTISEMENT);
        awaitError(String::isEmpty);
        runner.run("kubectl -n metallb-system delete ipaddresspools,l2advertisements --all --wait=false");
    }

    @Test
    void aRejectedObjectIsReportedAndChangesNothingAcrossARestart() {
        Map<String, String> before = versions();
        applyValues(RENAMED.replace("}", ", autoassign: false}"), ADVERTISEMENT);
        awaitError(error -> error.contains("IPAddressPool renamed") && error.contains("autoassign"));
        awaitDoctor("IPAddressPool renamed");

        cluster.stopController();
        startController();
        awaitDoctor("IPAddressPool renamed");
        Await.pause(GRACE_PERIOD.plusSeconds(1));
        assertEquals(before, versions());
        assertEquals(List.of(IP), cluster.ips("default", "web"));

        applyValues(RENAMED, "{name: lan, ipAddressPools: [renamed]}");
        await(
                "the Service is in the new pool",
                () -> cluster.poolOf("default", "web").equals("renamed"));
        await("doctor reports no rejection", () -> !doctor().contains("chart values"));
    }

    @Test
    void noMistakeChangesAWorkingObject() {
        assertMistakesChangeNothing();
    }

    @Test
    void noMistakeChangesAWorkingObjectWhileTheUnreachableWebhookIsIgnored() {
        whileWebhookIsUnreachable("Ignore", "created", this::assertMistakesChangeNothing);
    }

    @Test
    @Tag("slow")
    void aRenameWaitsWhileTheUnreachableWebhookRejectsEverything() {
        Map<String, String> before = versions();
        whileWebhookIsUnreachable("Fail", "failed calling webhook", () -> {
            applyValues(RENAMED, ADVERTISEMENT);
            awaitError(error -> error.contains("IPAddressPool renamed") && error.contains("failed calling webhook"));
            assertEquals(before, versions());
        });
        assertTrue(Await.until(
                Duration.ofSeconds(30), () -> cluster.poolOf("default", "web").equals("renamed")));
    }

    @Test
    void aPoolThatKeepsItsNameCanBeSplit() {
        applyValues(
                "{name: third, addresses: [198.51.100.48/29]}, {name: upper, addresses: [198.51.100.56/29]}",
                ADVERTISEMENT);
        await(
                "the Service is in the new pool",
                () -> cluster.poolOf("default", "web").equals("upper"));
        await("both pools exist", () -> specs().size() == 3);
    }

    /** The policy passes dry runs, like a webhook whose denial is hidden by that of the overlap. */
    @Test
    void aReplacementThatIsRejectedAfterItsDryRunIsUndone() {
        assumeTrue(
                cluster.client().supports("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy"),
                "ValidatingAdmissionPolicies need Kubernetes 1.30");
        cluster.server().manifests().applyText("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicy
                metadata: {name: names}
                spec:
                  matchConstraints:
                    resourceRules:
                    - {apiGroups: [metallb.io], apiVersions: ["*"], operations: [CREATE], resources: [ipaddresspools]}
                  validations:
                  - {expression: "request.dryRun || object.metadata.name != 'reserved'", message: the name is reserved}
                ---
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingAdmissionPolicyBinding
                metadata: {name: names}
                spec: {policyName: names, validationActions: [Deny]}
                """, SYSTEM, Map.of());
        await(
                "the policy is in effect",
                () -> createInvalidPool("reserved", "none").contains("the name is reserved"));

        applyValues(
                "{name: lower, addresses: [198.51.100.48/29]}, {name: reserved, addresses: [198.51.100.56/29]}",
                ADVERTISEMENT);
        awaitError(error -> error.contains("IPAddressPool reserved") && error.contains("the name is reserved"));
        assertEquals(working, specs());
        assertTrue(managers("third").contains("metallb-values Apply"));
        Map<String, String> restored = versions();
        Await.pause(GRACE_PERIOD.plusSeconds(1));
        assertEquals(restored, versions());
    }

    /** A policy webhook passes dry runs, and times out for every new pool, including the one that the undo creates. */
    @Test
    void aRenameThatCanBeNeitherFinishedNorUndoneLosesNoIp() throws IOException {
        assumeTrue(
                cluster.client().supports("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy"),
                "matchConditions are stable since Kubernetes 1.30");
        try (ServerSocket silent = listenSilently()) {
            registerPolicies(
                    silent, 1, "timeoutSeconds: 1, matchConditions: [{name: real, expression: '!request.dryRun'}]");
            await(
                    "the policy is in effect",
                    () -> createInvalidPool("probe", "none").contains("policy0.example.com"));
            applyValues(RENAMED, ADVERTISEMENT);
            awaitError(error -> error.contains("IPAddressPool renamed") && error.contains("policy0.example.com"));
            cluster.stopController();
            startController();
            Await.pause(GRACE_PERIOD.plusSeconds(1));
            assertEquals(Set.of("L2Advertisement lan"), specs().keySet());
            assertEquals(List.of(IP), cluster.ips("default", "web"));
        } finally {
            runner.run("kubectl delete mutatingwebhookconfiguration policy");
        }
        awaitSlowly(() -> cluster.poolOf("default", "web").equals("renamed"));
    }

    /** Mutating webhooks run one after another, so these four outlast the API server's own timeout. */
    @Test
    @Tag("slow")
    void aTimeoutIsReportedWithItsLikelyCause() throws IOException {
        try (ServerSocket silent = listenSilently()) {
            registerPolicies(silent, 4, "failurePolicy: Ignore");
            applyValues(RENAMED, ADVERTISEMENT);
            awaitSlowly(() -> cluster.errorSummary().contains("IPAddressPool renamed"));
            awaitDoctor("admission webhook is a likely cause");
            assertEquals(working, specs());
        } finally {
            runner.run("kubectl delete mutatingwebhookconfiguration policy");
        }
    }

    /** Each request takes the webhook's 10 s, as behind a firewall that drops packets. */
    @Test
    void aPoolIsCreatedWhileTheWebhookPortIsBlocked() throws IOException {
        try (ServerSocket silent = listenSilently()) {
            var configuration = registration.get();
            var webhook = configuration.getWebhooks().getFirst();
            webhook.setFailurePolicy("Ignore");
            webhook.getClientConfig().getService().setPort(silent.getLocalPort());
            webhook.getRules().getFirst().setOperations(List.of("CREATE"));
            cluster.client().resource(configuration).unlock().update();
            applyValues(POOL + ", {name: more, addresses: [203.0.113.0/28]}", ADVERTISEMENT);
            awaitSlowly(() -> specs().containsKey("IPAddressPool more"));
            silent.setSoTimeout(1);
            silent.accept().close(); // Fails unless the API server has tried this port.
        } finally {
            registration.create(webhookPort);
            registration.awaitValidation();
        }
    }

    private static ServerSocket listenSilently() throws IOException {
        return new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    }

    /** Registers webhooks for the creation of pools. */
    private void registerPolicies(ServerSocket server, int count, String settings) {
        StringBuilder manifest = new StringBuilder("""
                apiVersion: admissionregistration.k8s.io/v1
                kind: MutatingWebhookConfiguration
                metadata: {name: policy}
                webhooks:
                """);
        for (int i = 0; i < count; i++) {
            manifest.append("""
                    - {name: policy%d.example.com, clientConfig: {url: 'https://127.0.0.1:%d'}, %s,
                       admissionReviewVersions: [v1], sideEffects: None,
                       rules: [{apiGroups: [metallb.io], apiVersions: ['*'], operations: [CREATE], resources: [ipaddresspools]}]}
                    """.formatted(i, server.getLocalPort(), settings));
        }
        cluster.server().manifests().applyText(manifest.toString(), SYSTEM, Map.of());
    }

    private void awaitSlowly(BooleanSupplier condition) {
        assertTrue(Await.until(Duration.ofSeconds(60), condition), cluster::errorSummary);
    }

    private String managers(String pool) {
        return runner.run("kubectl -n metallb-system get ipaddresspool " + pool
                + " -o jsonpath='{range .metadata.managedFields[*]}{.manager} {.operation},{end}'");
    }

    private void assertMistakesChangeNothing() {
        Map<String, String> before = versions();
        for (Mistake mistake : MISTAKES) {
            applyValues(mistake.pools(), mistake.advertisements());
            awaitError(error -> error.startsWith(mistake.object() + ":"));
            assertEquals(before, versions(), mistake::toString);
        }
    }

    private void whileWebhookIsUnreachable(String policy, String expectedResponse, Runnable test) {
        registration.create(FreePorts.next());
        var configuration = registration.get();
        configuration.getWebhooks().subList(0, 2).forEach(webhook -> webhook.setFailurePolicy(policy));
        cluster.client().resource(configuration).unlock().update();
        try {
            await(
                    "the webhook is unreachable",
                    () -> createInvalidPool("probe", "server").contains(expectedResponse));
            test.run();
        } finally {
            registration.create(webhookPort);
            registration.awaitValidation();
        }
    }

    /** Returns kubectl's output, also if the request is rejected. */
    private String createInvalidPool(String name, String dryRun) {
        return runner.run("""
                kubectl -n metallb-system create --dry-run=%s -f - 2>&1 <<EOT || true
                {"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPool", "metadata": {"name": "%s"},
                 "spec": {"addresses": ["192.0.2.9-192.0.2.1"]}}
                EOT
                """.formatted(dryRun, name));
    }

    private void startController() {
        Controller controller = cluster.startController(
                "--webhook-mode=enabled",
                "--webhook-port=" + webhookPort,
                "--status-page-port=" + statusPort,
                "--objects-configmap=metallb-values-objects");
        assertTrue(
                Await.until(
                        Duration.ofSeconds(30),
                        () -> controller.health().readinessFailures().isEmpty()),
                () -> controller.health().readinessFailures().toString());
        ControllerCluster.awaitLeading(controller);
    }

    /** Applies the ConfigMap that the chart renders from these list entries. */
    private void applyValues(String pools, String advertisements) {
        Path values = directory.resolve("values.yaml");
        try {
            Files.writeString(
                    values, "ipAddressPools: [%s]\nl2Advertisements: [%s]\n".formatted(pools, advertisements));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String chart = ProjectFiles.get("helm/metallb").toString();
        String rendered = Helm.withoutCluster(directory)
                .run(
                        "template",
                        "metallb",
                        chart,
                        "-n",
                        SYSTEM,
                        "-f",
                        values.toString(),
                        "-s",
                        "templates/objects.yaml");
        cluster.server().manifests().applyText(rendered, SYSTEM, Map.of());
    }

    private Map<String, String> specs() {
        return describeObjects(false);
    }

    /** Equal results show that no object was created, deleted or changed in between. */
    private Map<String, String> versions() {
        return describeObjects(true);
    }

    private Map<String, String> describeObjects(boolean asVersion) {
        Map<String, String> objects = new TreeMap<>();
        for (String kind : List.of("IPAddressPool", "L2Advertisement")) {
            for (var object : cluster.client()
                    .genericKubernetesResources("metallb.io/v1beta1", kind)
                    .inNamespace(SYSTEM)
                    .list()
                    .getItems()) {
                var metadata = object.getMetadata();
                String version = metadata.getUid() + " " + metadata.getGeneration();
                objects.put(kind + " " + metadata.getName(), asVersion ? version : "" + object.<Object>get("spec"));
            }
        }
        return objects;
    }

    /** Waits for the error summary of the controller's ConfigurationState. */
    private void awaitError(Predicate<String> expected) {
        assertTrue(
                Await.until(ControllerCluster.TIMEOUT, () -> expected.test(cluster.errorSummary())),
                cluster::errorSummary);
    }

    private void awaitDoctor(String text) {
        assertTrue(Await.until(Duration.ofSeconds(30), () -> doctor().contains(text)), this::doctor);
    }

    private String doctor() {
        try (InputStream in =
                URI.create("http://127.0.0.1:" + statusPort + "/doctor").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replaceAll("\\s+", " ");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
