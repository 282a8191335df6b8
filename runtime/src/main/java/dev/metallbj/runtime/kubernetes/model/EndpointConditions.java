package dev.metallbj.runtime.kubernetes.model;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of an endpoint. A condition that is unset is null.
 *
 * @param ready the endpoint accepts new connections
 * @param serving the endpoint accepts traffic, even if it is terminating
 * @param terminating the endpoint's Pod is being deleted
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record EndpointConditions(
        @Nullable Boolean ready,
        @Nullable Boolean serving,
        @Nullable Boolean terminating) {

    /** No condition is set. */
    public static final EndpointConditions UNKNOWN = new EndpointConditions(null, null, null);

    /** Returns whether {@code ready} is true or unset. */
    public boolean isReady() {
        return ready == null || ready;
    }

    /** Returns whether the endpoint is ready or serving (behaviour 5.1). */
    public boolean canServe() {
        return isReady() || (serving != null && serving);
    }
}
