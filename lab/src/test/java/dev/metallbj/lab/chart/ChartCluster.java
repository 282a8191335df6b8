package dev.metallbj.lab.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.controller.Controller;
import dev.metallbj.lab.apiserver.Binaries;
import dev.metallbj.lab.apiserver.LocalApiServer;
import dev.metallbj.lab.cluster.Kubectl;
import dev.metallbj.lab.project.ProjectFiles;
import dev.metallbj.lab.run.Await;
import dev.metallbj.runtime.http.FreePorts;
import dev.metallbj.runtime.kubernetes.Clients;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real API server to install the chart into. There is no kubelet, so {@link #startController} runs the Deployment's
 * controller in this JVM. Webhooks are unreachable, so a test that writes pools must disable them.
 */
final class ChartCluster implements AutoCloseable {
    static final String SYSTEM = "metallb-system";
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The registry in the chart's default image. */
    static final String DEFAULT_REGISTRY = "localhost";

    private final LocalApiServer server = LocalApiServer.builder().startOnLoopback();
    private final Helm helm;
    private final Path folder;
    private Optional<Helm> helm4 = Optional.empty();

    /**
     * @param folder the directory for Helm's files and the values files
     */
    ChartCluster(Path folder) {
        this.folder = folder;
        this.helm = Helm.of(folder, server.kubeconfig());
        server.manifests().createNamespace(SYSTEM);
    }

    Helm helm() {
        return helm;
    }

    /** Returns the Helm of a major version. */
    Helm helm(int version) {
        if (version == 3) {
            return helm;
        }
        if (helm4.isEmpty()) {
            helm4 = Optional.of(Helm.version4(folder, server.kubeconfig()));
        }
        return helm4.get();
    }

    /** Runs kubectl as the administrator. */
    String kubectl(String... arguments) {
        return new Kubectl(kubectlPath(), server.kubeconfig()).run(arguments);
    }

    static Path kubectlPath() {
        return Binaries.find().kubectl();
    }

    LocalApiServer server() {
        return server;
    }

    KubernetesClient client() {
        return server.client();
    }

    /** Installs or upgrades the release {@code metallb}. It does not wait, because no Pods run. */
    String upgrade(String chart, String values) {
        return helm.run("upgrade", "--install", "metallb", chart, "-n", SYSTEM, "-f", Charts.file(folder, values));
    }

    void uninstall() {
        helm.run("uninstall", "metallb", "-n", SYSTEM);
    }

    /** Returns the controller's container from the live Deployment. */
    Container controllerContainer() {
        return client().apps()
                .deployments()
                .inNamespace(SYSTEM)
                .withName("metallb-controller")
                .require()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst();
    }

    /** Asserts that both workloads run the image that the manual names, with nothing of MetalLB left in their specs. */
    void assertMigrated() {
        assertMigrated(DocumentedCommands.PLACEHOLDER_REGISTRY);
    }

    /** Like {@link #assertMigrated()}, with the image from another registry. */
    void assertMigrated(String registry) {
        String image = registry + "/metallb-java:" + ProjectFiles.version();
        var apps = client().apps();
        var controller = apps.deployments()
                .inNamespace(SYSTEM)
                .withName("metallb-controller")
                .require()
                .getSpec();
        assertEquals(image, controllerContainer().getImage());
        // Kubernetes rounds this default down, so the only controller runs until its replacement is ready.
        assertEquals(
                "25%",
                controller.getStrategy().getRollingUpdate().getMaxUnavailable().getStrVal());
        var speaker = apps.daemonSets()
                .inNamespace(SYSTEM)
                .withName("metallb-speaker")
                .require()
                .getSpec()
                .getTemplate()
                .getSpec();
        assertEquals(
                List.of(image),
                Stream.of(speaker.getInitContainers(), speaker.getContainers())
                        .flatMap(List::stream)
                        .map(Container::getImage)
                        .toList());
        assertEquals("Webhook [v1]", conversion());
    }

    /** Returns the conversion strategy of BGPPeers, and the review versions of its webhook. */
    String conversion() {
        var conversion = client().apiextensions()
                .v1()
                .customResourceDefinitions()
                .withName("bgppeers.metallb.io")
                .require()
                .getSpec()
                .getConversion();
        return conversion.getWebhook() == null
                ? conversion.getStrategy()
                : conversion.getStrategy() + " " + conversion.getWebhook().getConversionReviewVersions();
    }

    /** Deletes all releases and the objects that outlive them. */
    void reset() {
        // If a CRD is deleted before it is served, the API server retries only after several minutes.
        UserObjects.awaitKinds(this);
        kubectl("delete", "validatingwebhookconfigurations,crds", "--all");
        kubectl(
                "delete",
                "deployments,daemonsets,services,secrets,configmaps,serviceaccounts,roles,rolebindings",
                "--all",
                "-n",
                SYSTEM);
        kubectl("delete", "clusterroles,clusterrolebindings", "-l", "app.kubernetes.io/name=metallb");
    }

    /** Starts the controller with the Deployment's settings, except for the ports, which must be free. */
    Controller startController() {
        return startController(controllerContainer(), "metallb-controller-0");
    }

    /** Starts the controller of one Pod. */
    Controller startController(Container container, String pod) {
        Map<String, String> environment = new HashMap<>();
        for (EnvVar variable : container.getEnv()) {
            environment.put(variable.getName(), variable.getValue() == null ? "" : variable.getValue());
        }
        environment.put("METALLB_NAMESPACE", SYSTEM);
        environment.put("METALLB_POD_NAME", pod);
        List<String> arguments = new ArrayList<>(container.getArgs());
        arguments.removeIf(argument -> argument.startsWith("--port="));
        arguments.addAll(List.of("--port=0", "--health-probe-port=0", "--webhook-port=" + FreePorts.next()));
        try {
            Config config = Config.fromKubeconfig(Files.readString(server.kubeconfig()));
            Controller controller = new Controller(
                    Controller.arguments(arguments, environment), Clients.connect(config, "metallb-controller"));
            controller.start();
            return controller;
        } catch (Exception e) {
            throw new IllegalStateException("the controller does not start", e);
        }
    }

    /** Starts the controller and waits until it is ready and the leader. */
    Controller runController() {
        Controller controller = startController();
        await(
                () -> "ready, but " + controller.health().readinessFailures(),
                () -> controller.health().readinessFailures().isEmpty() && controller.leads());
        return controller;
    }

    /** Runs a controller until it has configured its webhooks. */
    void runControllerOnce() {
        try (Controller controller = startController()) {
            await(
                    () -> "webhooks, but " + controller.health().readinessFailures(),
                    () -> controller.health().readinessFailures().stream()
                            .noneMatch(condition -> condition.startsWith("webhooks")));
        }
    }

    /** Fetches the live version of a rendered object. */
    GenericKubernetesResource live(JsonNode rendered) {
        var all = client().genericKubernetesResources(
                        rendered.at("/apiVersion").asText(),
                        rendered.at("/kind").asText());
        String name = rendered.at("/metadata/name").asText();
        return rendered.at("/metadata").has("namespace")
                ? all.inNamespace(SYSTEM).withName(name).require()
                : all.withName(name).require();
    }

    /** Lists the metallb.io objects of these kinds, by {@code Kind/name}. */
    Map<String, GenericKubernetesResource> objects(String version, String... kinds) {
        Map<String, GenericKubernetesResource> found = new HashMap<>();
        for (String kind : kinds) {
            client().genericKubernetesResources("metallb.io/" + version, kind)
                    .inNamespace(SYSTEM)
                    .list()
                    .getItems()
                    .forEach(object ->
                            found.put(kind + "/" + object.getMetadata().getName(), object));
        }
        return found;
    }

    /** Returns the UIDs of pools and advertisements, by {@code Kind/name}. */
    Map<String, String> uids() {
        return objects("v1beta1", "IPAddressPool", "L2Advertisement").entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        object -> object.getValue().getMetadata().getUid()));
    }

    void deletePools() {
        for (String kind : List.of("L2Advertisement", "IPAddressPool")) {
            client().genericKubernetesResources("metallb.io/v1beta1", kind)
                    .inNamespace(SYSTEM)
                    .delete();
        }
    }

    static void await(java.util.function.Supplier<String> what, BooleanSupplier condition) {
        if (!Await.until(TIMEOUT, condition)) {
            fail("timed out after " + TIMEOUT.toSeconds() + " s: " + what.get());
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
