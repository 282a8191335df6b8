package dev.metallbj.lab.apiserver;

import dev.metallbj.lab.run.Await;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Applies YAML with server-side apply, like {@code kubectl apply -f FILE -n NAMESPACE}. Every field is sent as written,
 * regardless of this project's classes for the kind. Thread-safe.
 */
public final class Manifests {
    private static final Pattern DOCUMENT_END = Pattern.compile("(?m)^---.*$");
    private static final Duration CRD_TIMEOUT = Duration.ofSeconds(30);
    private static final PatchContext APPLY = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager("lab")
            .withForce(true)
            .build();

    private final KubernetesClient client;

    Manifests(KubernetesClient client) {
        this.client = client;
    }

    /** Applies a file, see {@link #applyText}. */
    public List<GenericKubernetesResource> apply(Path file, String namespace, Map<String, String> substitutions) {
        try {
            return applyText(Files.readString(file), namespace, substitutions);
        } catch (IOException e) {
            throw new UncheckedIOException(file + " could not be read", e);
        }
    }

    /**
     * Applies each object in order.
     *
     * @param yaml one or more documents
     * @param namespace the default namespace, as in {@code kubectl -n}
     * @param substitutions literal strings to replace first
     * @return the objects that the API server returned
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if the API server rejects an object; the earlier
     *     ones stay applied
     */
    public List<GenericKubernetesResource> applyText(String yaml, String namespace, Map<String, String> substitutions) {
        List<GenericKubernetesResource> applied = new ArrayList<>();
        for (GenericKubernetesResource object : parse(yaml, substitutions)) {
            applied.add(apply(object, namespace));
        }
        return applied;
    }

    /** Deletes each object in a file, ignoring those that do not exist. */
    public void delete(Path file, String namespace, Map<String, String> substitutions) {
        try {
            for (GenericKubernetesResource object : parse(Files.readString(file), substitutions)) {
                client.genericKubernetesResources(object.getApiVersion(), object.getKind())
                        .inNamespace(namespaceOf(object, namespace))
                        .withName(object.getMetadata().getName())
                        .delete();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(file + " could not be read", e);
        }
    }

    /** Creates a namespace unless it exists. */
    public void createNamespace(String name) {
        client.namespaces()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .endMetadata()
                        .build())
                .patch(APPLY);
    }

    /** Applies the CRDs in a directory's YAML files, and waits until they are established. */
    public void installCrds(Path directory) {
        List<String> names = new ArrayList<>();
        for (Path file : yamlFiles(directory)) {
            apply(file, "default", Map.of())
                    .forEach(crd -> names.add(crd.getMetadata().getName()));
        }
        for (String name : names) {
            var spec = client.apiextensions()
                    .v1()
                    .customResourceDefinitions()
                    .withName(name)
                    .waitUntilCondition(
                            crd -> crd != null
                                    && crd.getStatus() != null
                                    && crd.getStatus().getConditions() != null
                                    && crd.getStatus().getConditions().stream()
                                            .anyMatch(c -> c.getType().equals("Established")
                                                    && c.getStatus().equals("True")),
                            CRD_TIMEOUT.toMillis(),
                            TimeUnit.MILLISECONDS)
                    .getSpec();
            spec.getVersions().stream()
                    .filter(version -> version.getServed())
                    .forEach(version -> awaitDiscovery(
                            spec.getGroup() + "/" + version.getName(),
                            spec.getNames().getPlural()));
        }
    }

    /** Discovery lists a kind only a moment after its CRD is established. */
    private void awaitDiscovery(String apiVersion, String plural) {
        Await.require(
                Duration.ofMillis(20),
                CRD_TIMEOUT,
                () -> {
                    var served = client.getApiResources(apiVersion);
                    return served != null
                            && served.getResources().stream()
                                    .anyMatch(kind -> kind.getName().equals(plural));
                },
                () -> "discovery does not list " + plural + " in " + apiVersion);
    }

    private static List<Path> yamlFiles(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(directory + " could not be read", e);
        }
    }

    private List<GenericKubernetesResource> parse(String yaml, Map<String, String> substitutions) {
        String text = yaml;
        for (Map.Entry<String, String> substitution : substitutions.entrySet()) {
            text = text.replace(substitution.getKey(), substitution.getValue());
        }
        List<GenericKubernetesResource> objects = new ArrayList<>();
        for (String document : DOCUMENT_END.split(text)) {
            if (hasContent(document)) {
                // Restore the marker, or a document that begins with a brace would be parsed as JSON.
                objects.add(client.getKubernetesSerialization()
                        .unmarshal("---\n" + document, GenericKubernetesResource.class));
            }
        }
        return objects;
    }

    /** A document may contain only comments. */
    private static boolean hasContent(String document) {
        return document.lines()
                .anyMatch(line -> !line.isBlank() && !line.stripLeading().startsWith("#"));
    }

    private GenericKubernetesResource apply(GenericKubernetesResource object, String namespace) {
        return client.genericKubernetesResources(object.getApiVersion(), object.getKind())
                .inNamespace(namespaceOf(object, namespace))
                .resource(object)
                .patch(APPLY);
    }

    private static String namespaceOf(GenericKubernetesResource object, String namespace) {
        String own = object.getMetadata().getNamespace();
        return own == null || own.isEmpty() ? namespace : own;
    }
}
