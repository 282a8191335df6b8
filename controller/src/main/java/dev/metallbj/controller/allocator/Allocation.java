package dev.metallbj.controller.allocator;

/** The result of an IP request: an {@link Assignment}, or the reason why there is none. */
public sealed interface Allocation permits Assignment, AllocationError {}
