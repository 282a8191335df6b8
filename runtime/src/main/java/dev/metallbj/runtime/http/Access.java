package dev.metallbj.runtime.http;

import java.util.Optional;

/** Authorizes requests. It is called on the port's threads for each request, and must return within seconds. */
@FunctionalInterface
public interface Access {

    /**
     * Decides whether a request is allowed.
     *
     * @param token the value from {@code Authorization: Bearer TOKEN}, if the client sent one
     */
    Decision decide(Optional<String> token);

    /** The outcome for one request. */
    sealed interface Decision {
        /** The request is allowed. */
        record Allowed() implements Decision {}

        /**
         * The request is denied.
         *
         * @param status an HTTP status, 4xx or 5xx
         * @param message one line that states the problem and the fix
         */
        record Denied(int status, String message) implements Decision {}
    }
}
