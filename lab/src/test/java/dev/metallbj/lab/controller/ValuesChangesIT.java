package dev.metallbj.lab.controller;

import static dev.metallbj.lab.controller.ControllerCluster.SYSTEM;
import static dev.metallbj.lab.controller.ControllerCluster.annotated;
import static dev.metallbj.lab.controller.ControllerCluster.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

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
            new Mistake("L2Advertisement e", POOL, "{name: e, ipaddresspools: [third]}"),
            new Mistake("L2Advertisement f", POOL, "{name: f, " + BAD_SELECTOR + "}"),
            new Mistake(
                    "L2Advertisement lan", RENAMED, "{name: lan, ipAddressPools: [renamed], " + BAD_SELECTOR + "}"));

    @AutoClose
    private final ControllerCluster cluster = ControllerCluster.startDedicated();

    private final ExampleRunner runner = new ExampleRunner(cluster.server());
    private final WebhookRegistration registration = new WebhookRegistration(cluster);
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
            runner.run("kubectl -n metallb-system " + command);
            await("undone: " + command, () -> specs().equals(working));
        }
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
    @Tag("slow")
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
        Map<String, String> restored = versions();
        Await.pause(GRACE_PERIOD.plusSeconds(1));
        assertEquals(restored, versions());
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
