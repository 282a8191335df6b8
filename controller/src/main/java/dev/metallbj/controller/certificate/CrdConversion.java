package dev.metallbj.controller.certificate;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.controller.certificate.WebhookConfiguration.ClientConfig;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A CustomResourceDefinition, as far as the webhook goes that converts its objects. For reading; what is written is a patch. */
@Group("apiextensions.k8s.io")
@Version("v1")
@Kind("CustomResourceDefinition")
@Plural("customresourcedefinitions")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class CrdConversion extends SlimObject {

    private @Nullable Spec spec;

    // Reached by the deserialiser only.
    public void setSpec(@Nullable Spec spec) {
        this.spec = spec;
    }

    /** How the API server calls the webhook; empty where it converts by itself. */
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
