package dev.metallbj.controller.webhook.certificate;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that the webhook configuration trusts the CA in the certificate Secret, regardless of what manages them.
 * Requests block the calling thread.
 */
public final class CaBundleCheck {
    private final KubernetesClient client;
    private final ServiceHost host;
    private final KeySecret secret;

    /**
     * Creates a check without sending a request.
     *
     * @param secretName the value of {@code --webhook-secret}
     */
    public CaBundleCheck(KubernetesClient client, ServiceHost host, String secretName) {
        this.client = client;
        this.host = host;
        this.secret = new KeySecret(client, host.namespace(), secretName);
    }

    /**
     * Returns why the API server cannot verify the webhook, or empty if it can or does not call the webhook.
     *
     * @throws KubernetesClientException if the objects cannot be read
     */
    public Optional<String> problem(Instant now) {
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
            WebhookKeys keys = WebhookKeys.read(secret.read().data(), host, now);
            CaBundle wanted = new CaBundle(List.of(keys.ca().certificate()), Set.of());
            return ours.stream()
                    .filter(webhook -> !wanted.isIn(webhook.caBundle()))
                    .findFirst()
                    .map(webhook -> "ValidatingWebhookConfiguration "
                            + ValidatingWebhookCaInjector.CONFIGURATION
                            + ": webhooks[name="
                            + webhook.name()
                            + "].clientConfig.caBundle does not contain the CA certificate from the Secret "
                            + secret);
        } catch (GeneralSecurityException e) {
            return Optional.of("Secret "
                    + secret
                    + ": "
                    + e.getMessage()
                    + ", but ValidatingWebhookConfiguration "
                    + ValidatingWebhookCaInjector.CONFIGURATION
                    + " directs the API server to "
                    + host);
        }
    }
}
