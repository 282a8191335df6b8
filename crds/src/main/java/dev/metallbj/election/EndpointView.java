package dev.metallbj.election;

import java.util.Optional;

/**
 * One endpoint of an EndpointSlice ({@code discovery.k8s.io/v1}).
 *
 * <p>{@code terminating} is omitted on purpose: only whether the endpoint serves matters.
 *
 * @param nodeName empty if the slice names no node
 */
public record EndpointView(Optional<String> nodeName, Condition ready, Condition serving) {
    /** An endpoint condition. The API omits a condition that is unknown. */
    public enum Condition {
        TRUE,
        FALSE,
        UNSET
    }

    /** Returns whether the endpoint can receive traffic, because it is ready or serving. */
    public boolean canServe() {
        return isReady() || serving == Condition.TRUE;
    }

    /** Returns whether the endpoint is ready. The API defines an unset condition as ready. */
    public boolean isReady() {
        return ready != Condition.FALSE;
    }
}
