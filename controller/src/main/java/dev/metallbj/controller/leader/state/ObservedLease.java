package dev.metallbj.controller.leader.state;

import java.util.Optional;

/**
 * A Lease as returned by the API server.
 *
 * @param resourceVersion the precondition for the next write
 * @param record the Lease's spec
 * @param lastWrite the highest resourceVersion of a Service that a leader has recorded in the Lease, if any
 */
public record ObservedLease(String resourceVersion, LeaseRecord record, Optional<String> lastWrite) {}
