package dev.metallbj.controller.webhook.admission;

import java.util.List;

/** The result of validating an admission request. */
sealed interface Decision {
    /**
     * The request is allowed.
     *
     * @param warnings messages for the user, of any length
     */
    record Allowed(List<String> warnings) implements Decision {
        public Allowed {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * The request is denied.
     *
     * @param message names the object, field, value and fix for every problem
     */
    record Denied(String message) implements Decision {}
}
