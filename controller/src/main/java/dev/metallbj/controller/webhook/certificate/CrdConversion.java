package dev.metallbj.controller.webhook.certificate;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.controller.webhook.certificate.WebhookConfiguration.ClientConfig;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The conversion webhook settings of a CRD. Read-only; changes are sent as patches. */
@Group("apiextensions.k8s.io")
@Version("v1")
@Kind("CustomResourceDefinition")
@Plural("customresourcedefinitions")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class CrdConversion extends SlimObject {

    private @Nullable Spec spec;

    // Called only by Jackson.
    public void setSpec(@Nullable Spec spec) {
        this.spec = spec;
    }

    /** Returns how the API server calls the conversion webhook, or empty if the CRD has none. */
    Optional<ClientConfig> converter() {
        return Optional.ofNullable(spec)
                .map(Spec::conversion)
                .map(Conversion::webhook)
                .map(Webhook::clientConfig);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Spec(@Nullable Conversion conversion) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Conversion(@Nullable Webhook webhook) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Webhook(@Nullable ClientConfig clientConfig) {}
}
