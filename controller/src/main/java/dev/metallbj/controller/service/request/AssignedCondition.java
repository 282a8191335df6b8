package dev.metallbj.controller.service.request;

import dev.metallbj.text.Truncation;
import java.util.Optional;

/**
 * The {@code metallb.io/Assigned} condition: whether a Service has an IP, and why it lacks something that it requests.
 * The writer adds the time and the generation.
 *
 * @param assigned the condition's {@code status}
 * @param reason {@code Assigned}, or one of {@link PendingReason#condition()}
 * @param message empty if it was read from a status with the reason {@code Assigned}, whose message is never compared
 */
public record AssignedCondition(boolean assigned, String reason, String message) {
    private static final String ASSIGNED = "Assigned";

    /** The maximum length. Events carry the same message and have no room for more. */
    private static final int MAX_MESSAGE_LENGTH = 1000;

    public AssignedCondition {
        message = Truncation.escapeAndTruncate(message, MAX_MESSAGE_LENGTH);
    }

    /** Returns the condition of a Service that has everything that it requests. */
    public static AssignedCondition complete(String message) {
        return new AssignedCondition(true, ASSIGNED, message);
    }

    /** Returns the condition of a Service that has an IP, but whose request is unsatisfied or invalid. */
    public static AssignedCondition partial(PendingReason reason, String message) {
        return new AssignedCondition(true, reason.condition(), message);
    }

    /** Returns the condition of a Service that has no IP. */
    public static AssignedCondition pending(PendingReason reason, String message) {
        return new AssignedCondition(false, reason.condition(), message);
    }

    /** Returns whether the Service is fully assigned, in which case the message does not matter. */
    public boolean isComplete() {
        return assigned && reason.equals(ASSIGNED);
    }

    /** Returns whether the Service's status already has this condition. */
    public boolean isStoredIn(ServiceView service) {
        return matchesStored(service.condition());
    }

    /** Returns whether the stored condition equals this one. The message of a success is ignored. */
    public boolean matchesStored(Optional<AssignedCondition> stored) {
        return stored.isPresent() && (isComplete() ? stored.get().isComplete() : equals(stored.get()));
    }

    /** Returns whether both have the same status and reason, regardless of the message. */
    public boolean agreesWith(AssignedCondition other) {
        return assigned == other.assigned && reason.equals(other.reason);
    }
}
