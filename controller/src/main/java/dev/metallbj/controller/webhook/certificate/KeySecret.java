package dev.metallbj.controller.webhook.certificate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads and writes the Secret in which the replicas share the webhook's keys. Requests block the caller. */
final class KeySecret {

    /**
     * A snapshot of the Secret.
     *
     * @param resourceVersion empty if the Secret does not exist
     * @param created when the Secret was created, by the API server's clock; {@link Instant#MAX} if it is missing
     * @param data the decoded values; invalid base64 becomes an empty string
     */
    record Stored(Optional<String> resourceVersion, Instant created, Map<String, String> data) {}

    private final KubernetesClient client;
    private final String namespace;
    private final String name;

    KeySecret(KubernetesClient client, String namespace, String name) {
        this.client = client;
        this.namespace = namespace;
        this.name = name;
    }

    Stored read() {
        Secret secret = resource().get();
        if (secret == null) {
            return new Stored(Optional.empty(), Instant.MAX, Map.of());
        }
        Map<String, String> data = new HashMap<>();
        requireNonNullElse(secret.getData(), Map.<String, String>of())
                .forEach((key, value) -> data.put(key, decoded(value)));
        return new Stored(
                Optional.of(secret.getMetadata().getResourceVersion()),
                Instant.parse(secret.getMetadata().getCreationTimestamp()),
                data);
    }

    /**
     * Writes the keys and keeps the Secret's other entries.
     *
     * @throws KubernetesClientException with code 409 if the Secret has changed since it was read
     */
    void write(Stored before, WebhookKeys keys) {
        Map<String, String> data = new HashMap<>();
        keys.data().forEach((key, text) -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
        if (before.resourceVersion().isEmpty()) {
            client.resource(new SecretBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName(name)
                            .endMetadata()
                            .withData(data)
                            .build())
                    .create();
            return;
        }
        Map<String, Object> patch = Map.of(
                "metadata", Map.of("resourceVersion", before.resourceVersion().get()), "data", data);
        resource()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        client.getKubernetesSerialization().asJson(patch));
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }

    private Resource<Secret> resource() {
        return client.secrets().inNamespace(namespace).withName(name);
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
