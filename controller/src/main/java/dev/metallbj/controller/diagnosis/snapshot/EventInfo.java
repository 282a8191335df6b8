package dev.metallbj.controller.diagnosis.snapshot;

import java.time.Instant;
import java.util.Optional;

/**
 * An Event of the controller or a speaker.
 *
 * @param time the last occurrence
 * @param kind the kind of the involved object
 * @param object its name, as {@code namespace/name} if it is namespaced
 * @param uid its UID, which differs if the object is created again
 * @param isRepeated whether the Event stands for several occurrences
 * @param move present for a layer 2 {@code nodeAssigned} Event
 */
public record EventInfo(
        Instant time,
        boolean isWarning,
        String kind,
        String object,
        String uid,
        boolean isRepeated,
        String reason,
        String message,
        Optional<NodeChange> move) {
    /**
     * A Service's move to another node.
     *
     * @param from empty if there was no previous node, or if it is unknown
     * @param silentMillis how long no node announced the Service
     */
    public record NodeChange(String from, String to, String cause, long silentMillis) {}

    public boolean isFailoverFrom(String node) {
        return move.isPresent()
                && move.get().from.equals(node)
                && move.get().cause.equals("failover");
    }
}
