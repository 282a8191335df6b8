package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;

/**
 * An endpoint of a Service.
 *
 * @param nodeName the endpoint's node, or empty if it is unknown
 * @param conditions whether the endpoint accepts traffic
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Endpoint(String nodeName, EndpointConditions conditions) {

    /** Returns whether the endpoint is ready or serving (behaviour 5.1). */
    public boolean canServe() {
        return conditions.canServe();
    }

    /** Returns whether {@code ready} is true or unset. A terminating endpoint may be serving, but is not ready. */
    public boolean isReady() {
        return conditions.isReady();
    }

    // Replaces null, which the deserializer passes for absent fields.
    public Endpoint {
        nodeName = Compact.text(nodeName);
        conditions = Compact.conditions(conditions);
    }
}
