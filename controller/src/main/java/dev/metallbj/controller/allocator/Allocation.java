package dev.metallbj.controller.allocator;

import java.util.Optional;

/** The result of an IP request: an {@link Assignment}, or the reason why there is none. */
public sealed interface Allocation permits Assignment, AllocationError {
    /** Returns the assignment; empty for an error. */
    default Optional<Assignment> ifAssigned() {
        return this instanceof Assignment assignment ? Optional.of(assignment) : Optional.empty();
    }
}
