package dev.metallbj.lab.chart;

import static dev.metallbj.lab.chart.ChartCluster.SYSTEM;

import dev.metallbj.lab.project.ProjectFiles;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Simulates a MetalLB installation: the objects of its chart or manifests, and its controller's writes. */
final class MetalLbFixture {
    private static final Path RESOURCES = ProjectFiles.get("lab/src/test/resources/dev/metallbj/lab/chart");

    /** The field manager of MetalLB's controller. */
    private static final String MANAGER = "controller";

    private MetalLbFixture() {}

    /**
     * Writes a chart with MetalLB's layout.
     *
     * @param unknown the plural names of the kinds that this version lacks
     */
    static String chart(Path directory, String version, List<String> unknown) {
        try {
            Path chart = Files.createDirectories(directory.resolve("original-" + version));
            Path templates = Files.createDirectories(chart.resolve("templates"));
            Path crds = Files.createDirectories(chart.resolve("files/crds"));
            Path source = RESOURCES.resolve("metallb-release");
            Files.writeString(
                    templates.resolve("release.yaml"), Files.readString(source.resolve("templates/release.yaml")));
            Files.writeString(
                    chart.resolve("Chart.yaml"),
                    Files.readString(source.resolve("Chart.yaml")).replace("0.14.5", version));
            for (Path file : crdFiles()) {
                String name = file.getFileName().toString();
                if (unknown.stream().noneMatch(plural -> name.startsWith(plural + "."))) {
                    Files.writeString(crds.resolve(name), readCrd(file));
                }
            }
            return chart.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the manifests into a single file, as MetalLB publishes them. */
    static String manifests(Path directory) {
        try {
            List<String> documents = new ArrayList<>();
            for (Path file : crdFiles()) {
                documents.add(readCrd(file));
            }
            documents.add(Files.readString(RESOURCES.resolve("metallb-manifests.yaml")));
            return Files.writeString(directory.resolve("metallb-native.yaml"), String.join("\n---\n", documents))
                    .toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Gives MetalLB's objects in a file the metrics port of version 0.16. */
    static void requireToken(Path file) throws IOException {
        Files.writeString(
                file, Files.readString(file).replace("7472", "9120").replace(": monitoring", ": metricshttps"));
    }

    /**
     * Simulates the start of MetalLB's controller, which creates the gossip key and injects the webhooks' CA bundle.
     */
    static void runControllerOnce(ChartCluster cluster) {
        cluster.server()
                .manifests()
                .applyText("{apiVersion: v1, kind: Secret, metadata: {name: memberlist}}", SYSTEM, Map.of());
        String bundle = base64(cluster.server().certificateFile());
        write(
                cluster.client()
                        .apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName("bgppeers.metallb.io"),
                PatchType.JSON_MERGE,
                "{\"spec\": {\"conversion\": {\"webhook\": {\"clientConfig\": {\"caBundle\": \"" + bundle + "\"}}}}}");
        var configuration = cluster.client()
                .admissionRegistration()
                .v1()
                .validatingWebhookConfigurations()
                .withName("metallb-webhook-configuration");
        List<String> changes = new ArrayList<>();
        for (int i = 0; i < configuration.require().getWebhooks().size(); i++) {
            changes.add("{\"op\": \"add\", \"path\": \"/webhooks/" + i + "/clientConfig/caBundle\", \"value\": \""
                    + bundle + "\"}");
        }
        write(configuration, PatchType.JSON, changes.toString());
    }

    private static void write(Resource<? extends HasMetadata> resource, PatchType type, String patch) {
        resource.patch(
                new PatchContext.Builder()
                        .withPatchType(type)
                        .withFieldManager(MANAGER)
                        .build(),
                patch);
    }

    /** Reuses this project's CRDs, and adds MetalLB's conversion webhook with its placeholder certificate. */
    private static String readCrd(Path file) throws IOException {
        String text = Files.readString(file);
        return file.getFileName().toString().startsWith("bgppeers.")
                ? text.replace(
                        "\n  versions:\n", """

                  conversion:
                    strategy: Webhook
                    webhook:
                      conversionReviewVersions: [v1beta1, v1beta2]
                      clientConfig:
                        caBundle: %s
                        service: {name: metallb-webhook-service, namespace: %s, path: /convert}
                  versions:
                """.formatted(base64(RESOURCES.resolve("metallb-placeholder.pem")), SYSTEM))
                : text;
    }

    private static List<Path> crdFiles() throws IOException {
        try (Stream<Path> files = Files.list(ProjectFiles.get("crds/manifests"))) {
            return files.sorted().toList();
        }
    }

    private static String base64(Path file) {
        try {
            return Base64.getEncoder().encodeToString(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
