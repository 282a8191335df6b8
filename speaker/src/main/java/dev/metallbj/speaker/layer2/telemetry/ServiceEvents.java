package dev.metallbj.speaker.layer2.telemetry;

import dev.metallbj.text.EventReason;
import java.util.Map;

/** Emits Kubernetes Events. An implementation must not block, and may drop Events. */
public interface ServiceEvents {
    /**
     * Emits a Normal Event on a Service.
     *
     * @param service namespace/name
     * @param reason one word in camel case, for example {@code nodeAssigned}
     * @param message the human-readable text
     * @param annotations the machine-readable details
     */
    void normal(String service, EventReason reason, String message, Map<String, String> annotations);

    /** Emits a Warning Event on a Service. The parameters are those of {@link #normal}. */
    void warning(String service, EventReason reason, String message, Map<String, String> annotations);

    /** Emits a Warning Event without annotations on a Service. */
    default void warning(String service, EventReason reason, String message) {
        warning(service, reason, message, Map.of());
    }

    /** Emits a Warning Event on this speaker's Pod. The default does nothing. */
    default void speaker(EventReason reason, String message) {}

    /** Emits a Warning Event on this speaker's Node. */
    default void node(EventReason reason, String message) {}
}
