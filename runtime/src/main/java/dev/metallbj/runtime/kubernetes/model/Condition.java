package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * A status condition of a Service, Node or Pod. Unset strings are empty.
 *
 * @param status {@code True}, {@code False} or {@code Unknown}
 * @param lastTransitionTime in RFC 3339 format
 * @param observedGeneration 0 if unset
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Condition(
        String type, String status, String reason, String message, String lastTransitionTime, long observedGeneration) {

    // Replaces null, which the deserializer passes for absent fields.
    public Condition {
        type = Compact.text(type);
        status = Compact.text(status);
        reason = Compact.text(reason);
        message = Compact.text(message);
        lastTransitionTime = Compact.text(lastTransitionTime);
    }
}
