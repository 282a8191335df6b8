package dev.metallbj.controller.webhook.certificate;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Checks that the webhook configuration trusts the certificate that this controller serves. The Secret is no evidence,
 * because the keys in memory keep working while it is missing. Requests block the calling thread.
 */
public final class CaBundleCheck {
    private final KubernetesClient client;
    private final ServiceHost host;
    private final Supplier<Optional<WebhookKeys>> inUse;

    CaBundleCheck(KubernetesClient client, ServiceHost host, Supplier<Optional<WebhookKeys>> inUse) {
        this.client = client;
        this.host = host;
        this.inUse = inUse;
    }

    /**
     * Returns why the API server cannot verify the webhook, or empty if it can or does not call the webhook.
     *
     * @throws KubernetesClientException if the configuration cannot be read
     */
    public Optional<String> problem(Instant now) {
        // A new CA reaches the bundle before it is used, so the keys are read first.
        WebhookKeys keys = inUse.get().orElse(null);
        if (keys == null) {
            return Optional.empty(); // The controller is not ready, and reports why.
        }
        WebhookConfiguration configuration = client.resources(WebhookConfiguration.class)
                .withName(ValidatingWebhookCaInjector.CONFIGURATION)
                .get();
        List<WebhookConfiguration.Webhook> ours = configuration == null
                ? List.of()
                : configuration.getWebhooks().stream()
                        .filter(webhook -> webhook.isOf(host))
                        .toList();
        if (ours.isEmpty()) {
            return Optional.empty();
        }
        try {
            keys.check(host, now);
            CaBundle wanted = new CaBundle(List.of(keys.ca().certificate()), Set.of());
            return ours.stream()
                    .filter(webhook -> !wanted.isIn(webhook.caBundle()))
                    .findFirst()
                    .map(webhook -> "ValidatingWebhookConfiguration "
                            + ValidatingWebhookCaInjector.CONFIGURATION
                            + ": webhooks[name="
                            + webhook.name()
                            + "].clientConfig.caBundle does not contain the CA of the webhook's certificate");
        } catch (GeneralSecurityException e) {
            return Optional.of("the webhook's certificate is invalid: "
                    + e.getMessage()
                    + ", but ValidatingWebhookConfiguration "
                    + ValidatingWebhookCaInjector.CONFIGURATION
                    + " directs the API server to "
                    + host);
        }
    }
}
