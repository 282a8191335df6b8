package dev.metallbj.runtime.access;

/** Authenticates and authorizes a bearer token. */
@FunctionalInterface
interface Reviewer {

    /**
     * Reviews a token. Blocks for a few seconds at most.
     *
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if the API server does not respond, or this
     *     component may not create reviews
     */
    Review review(String token);

    /** The result of a review. */
    sealed interface Review {
        /** The token's user may read the metrics. */
        record Granted() implements Review {}

        /** The token is valid, but its user may not read the metrics. */
        record Denied(String user) implements Review {}

        /** The token is invalid or has expired. */
        record Unknown(String reason) implements Review {}
    }
}
