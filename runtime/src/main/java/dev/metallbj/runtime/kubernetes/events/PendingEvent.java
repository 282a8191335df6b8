package dev.metallbj.runtime.kubernetes.events;

import java.time.Instant;
import java.util.Map;

/** An Event that has not been written yet. */
record PendingEvent(
        ObjectRef about,
        EventRecorder.Type type,
        String reason,
        String message,
        Map<String, String> annotations,
        Instant at) {

    /** Returns a key that is equal for repetitions. It includes the UID, so a recreated Service gets its own Events. */
    Identity identity() {
        return new Identity(about.uid(), about.namespace(), about.name(), type, reason, message);
    }

    record Identity(
            String uid, String namespace, String name, EventRecorder.Type type, String reason, String message) {}
}
