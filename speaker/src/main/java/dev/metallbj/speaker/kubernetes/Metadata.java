package dev.metallbj.speaker.kubernetes;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;

/** Reads an object's labels, which the API omits if there are none. */
final class Metadata {
    private Metadata() {}

    static Map<String, String> labels(HasMetadata object) {
        return requireNonNullElse(object.getMetadata().getLabels(), Map.of());
    }
}
