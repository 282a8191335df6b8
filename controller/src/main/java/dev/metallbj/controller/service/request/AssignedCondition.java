package dev.metallbj.controller.service.request;

import dev.metallbj.text.Truncation;
import java.util.Optional;

/**
 * The {@code metallb.io/Assigned} condition: whether a Service has the IPs that it requires, and why it lacks something.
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

    private static final String CONFIRMED = " (confirmed at resourceVersion ";

    /** The room for that remark. */
    private static final int CONFIRMATION_LENGTH = 60;

    public AssignedCondition {
        message = Truncation.escapeAndTruncate(message, MAX_MESSAGE_LENGTH);
    }

    /** Returns the condition of a Service that has everything that it requests. */
    public static AssignedCondition complete(String message) {
        return new AssignedCondition(true, ASSIGNED, message);
    }

    /** Returns the condition of a Service that has no IP, or whose request is not met. */
    public static AssignedCondition pending(PendingReason reason, String message) {
        return new AssignedCondition(false, reason.condition(), message);
    }

    /** Returns this condition with a message that is unique to a revision. It still matches this condition. */
    public AssignedCondition confirmedAt(String resourceVersion) {
        return new AssignedCondition(assigned, reason, compared() + CONFIRMED + resourceVersion + ")");
    }

    /** Returns a message without the remark of {@link #confirmedAt}. */
    public static String withoutConfirmation(String message) {
        int remark = message.lastIndexOf(CONFIRMED);
        return remark < 0 ? message : message.substring(0, remark);
    }

    private String compared() {
        return Truncation.escapeAndTruncate(withoutConfirmation(message), MAX_MESSAGE_LENGTH - CONFIRMATION_LENGTH);
    }

    public boolean hasReason(PendingReason other) {
        return reason.equals(other.condition());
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
        return stored.filter(this::agreesWith)
                .filter(other -> isComplete() || equals(other) || compared().equals(other.compared()))
                .isPresent();
    }

    /** Returns whether both have the same status and reason, regardless of the message. */
    public boolean agreesWith(AssignedCondition other) {
        return assigned == other.assigned && reason.equals(other.reason);
    }
}
