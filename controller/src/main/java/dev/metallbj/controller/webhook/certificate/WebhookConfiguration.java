package dev.metallbj.controller.webhook.certificate;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The certificate settings of a ValidatingWebhookConfiguration. Read-only; changes are sent as patches. */
@Group("admissionregistration.k8s.io")
@Version("v1")
@Kind("ValidatingWebhookConfiguration")
@Plural("validatingwebhookconfigurations")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class WebhookConfiguration extends SlimObject {

    private List<Webhook> webhooks = List.of();

    public List<Webhook> getWebhooks() {
        return webhooks;
    }

    // Called only by Jackson, which passes null for a JSON null.
    public void setWebhooks(@Nullable List<Webhook> webhooks) {
        this.webhooks = webhooks == null ? List.of() : List.copyOf(webhooks);
    }

    /** A webhook, whose name is unique within the configuration. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Webhook(@Nullable String name, @Nullable ClientConfig clientConfig) {

        /** Returns whether the API server calls the webhook through this Service. */
        boolean isOf(ServiceHost host) {
            return clientConfig != null && clientConfig.isOf(host);
        }

        /** Returns the webhook's Service as {@code namespace/name}, or empty if it is called by URL. */
        Optional<String> service() {
            return Optional.ofNullable(clientConfig)
                    .map(ClientConfig::service)
                    .map(called -> called.namespace() + "/" + called.name());
        }

        /** Returns the bundle as base64-encoded PEM, or an empty string. */
        String caBundle() {
            return clientConfig == null ? "" : clientConfig.bundle();
        }
    }

    /**
     * How the API server calls a webhook.
     *
     * @param service null if the webhook is called by URL
     * @param caBundle base64-encoded PEM
     */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ClientConfig(
            @Nullable ServiceReference service, @Nullable String caBundle) {

        boolean isOf(ServiceHost host) {
            return service != null
                    && host.namespace().equals(service.namespace())
                    && host.service().equals(service.name());
        }

        String bundle() {
            return caBundle == null ? "" : caBundle;
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record ServiceReference(
            @Nullable String namespace, @Nullable String name) {}
}
