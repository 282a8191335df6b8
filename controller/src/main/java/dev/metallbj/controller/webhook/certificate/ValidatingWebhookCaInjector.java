package dev.metallbj.controller.webhook.certificate;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.controller.operator.RetryException;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains the {@code caBundle} of each validating webhook that points to the controller's Service, and changes no
 * other field. Runs on the thread of {@link CertificateReconciler}.
 */
final class ValidatingWebhookCaInjector {

    private static final Logger LOG = LoggerFactory.getLogger(ValidatingWebhookCaInjector.class);

    /** The same name as in MetalLB, independent of the Helm release's name (behaviour 11). */
    static final String CONFIGURATION = "metallb-webhook-configuration";

    private final KubernetesClient client;
    private final ServiceHost host;

    ValidatingWebhookCaInjector(KubernetesClient client, ServiceHost host) {
        this.client = client;
        this.host = host;
    }

    /**
     * Updates the bundles that differ from the desired one.
     *
     * @return whether anything was written
     * @throws RetryException if no webhook points to the Service
     * @throws KubernetesClientException with code 409 after a concurrent change
     */
    boolean ensure(CaBundle wanted, Instant now) throws RetryException {
        Resource<WebhookConfiguration> resource =
                client.resources(WebhookConfiguration.class).withName(CONFIGURATION);
        WebhookConfiguration configuration = Optional.ofNullable(resource.get())
                .orElseThrow(() -> new RetryException("ValidatingWebhookConfiguration " + CONFIGURATION
                        + " does not exist: create it (the chart does), or set --webhook-mode=disabled"));
        List<Map<String, Object>> changes = changes(configuration, wanted, now);
        if (changes.isEmpty()) {
            return false;
        }
        Map<String, Object> patch = Map.of(
                "metadata",
                Map.of("resourceVersion", configuration.getMetadata().getResourceVersion()),
                "webhooks",
                changes);
        // The merge key is the webhook's name, so the patch changes only these bundles.
        resource.patch(
                PatchContext.of(PatchType.STRATEGIC_MERGE),
                client.getKubernetesSerialization().asJson(patch));
        LOG.atInfo()
                .addKeyValue("event", LogEvent.CA_BUNDLE_WRITTEN)
                .addKeyValue("webhooks", changes.size())
                .addKeyValue("authorities", wanted.required().size())
                .log("updated the CA bundle of the validating webhooks");
        return true;
    }

    private List<Map<String, Object>> changes(WebhookConfiguration configuration, CaBundle wanted, Instant now)
            throws RetryException {
        List<Map<String, Object>> changes = new ArrayList<>();
        boolean registered = false;
        for (WebhookConfiguration.Webhook webhook : configuration.getWebhooks()) {
            if (webhook.isOf(host)) {
                registered = true;
                wanted.replacement(webhook.caBundle(), now)
                        .ifPresent(bundle -> changes.add(change(requireNonNullElse(webhook.name(), ""), bundle)));
            }
        }
        if (!registered) {
            throw new RetryException("ValidatingWebhookConfiguration " + CONFIGURATION
                    + " has no webhook with clientConfig.service " + host + ": add one, or correct --cert-service-name"
                    + others(configuration));
        }
        return changes;
    }

    /** A cluster has only one such object, so a second installation takes it over from the first. */
    private static String others(WebhookConfiguration configuration) {
        String others = configuration.getWebhooks().stream()
                .flatMap(webhook -> webhook.service().stream())
                .distinct()
                .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? ""
                : "; it points to "
                        + others
                        + ", which may belong to another installation: set --webhook-mode=disabled for this"
                        + " installation, or remove one of the two";
    }

    private static Map<String, Object> change(String webhook, String bundle) {
        Map<String, Object> change = new LinkedHashMap<>();
        change.put("name", webhook);
        change.put("clientConfig", Map.of("caBundle", bundle));
        return change;
    }
}
