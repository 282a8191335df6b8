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

    /** Whether it can take traffic: ready or serving. */
    public boolean canServe() {
        return isReady() || serving == Condition.TRUE;
    }

    /** The API defines an unset condition as ready. */
    public boolean isReady() {
        return ready != Condition.FALSE;
    }
}
