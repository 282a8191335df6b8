package dev.metallbj.controller.allocator;

/** Makes assignments in tests of the allocator, as the planner does. */
public final class Allocations {
    private Allocations() {}

    /** Assigns the result of a search, unless it is an error, and returns it. */
    public static Allocation take(Allocator allocator, Allocation found) {
        found.ifAssigned().ifPresent(allocator::assign);
        return found;
    }
}
