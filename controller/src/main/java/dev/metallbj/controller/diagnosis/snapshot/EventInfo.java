package dev.metallbj.controller.diagnosis.snapshot;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.Set;

/**
 * An Event of the controller or a speaker.
 *
 * @param exactTime the last occurrence; in whole seconds if the Event has no better time
 * @param kind the kind of the involved object
 * @param object its name, as {@code namespace/name} if it is namespaced
 * @param uid its UID, which differs if the object is created again
 * @param isRepeated whether the Event stands for several occurrences
 * @param move present for a layer 2 {@code nodeAssigned} Event, and for an {@code announceFailed} Event that
 *     describes a withdrawal
 */
public record EventInfo(
        Instant exactTime,
        boolean isWarning,
        String kind,
        String object,
        String uid,
        boolean isRepeated,
        String reason,
        String message,
        Optional<NodeChange> move) {
    private static final Set<String> FIRST_CAUSES = Set.of("new", "start");

    /**
     * A Service's move to another node.
     *
     * @param from empty if there was no previous node, or if it is unknown
     * @param to empty for a withdrawal
     * @param silentMillis how long no node had announced the Service; 0 after a handover, or if it is unknown
     */
    public record NodeChange(String from, String to, String cause, long silentMillis) {}

    /** Returns the last occurrence in whole seconds, as in the Event's timestamps. */
    public Instant time() {
        return exactTime.truncatedTo(ChronoUnit.SECONDS);
    }

    /** Returns whether a node announces a Service that is new, or the node's speaker has started. */
    public boolean isFirstAnnouncement() {
        return move.filter(change -> !change.to.isEmpty() && FIRST_CAUSES.contains(change.cause))
                .isPresent();
    }

    public boolean isFailoverFrom(String node) {
        return move.isPresent()
                && move.get().from.equals(node)
                && move.get().cause.equals("failover");
    }
}
