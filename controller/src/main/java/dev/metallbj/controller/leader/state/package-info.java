/**
 * Leader election as a state machine.
 *
 * <p>This package tracks the observed Lease, whether this process is the leader, and which request is due. It is pure
 * and runs on one thread. Times are monotonic nanoseconds, and times from different machines are never compared. The
 * Lease has the same fields as in client-go's leader election.
 */
@NullMarked
package dev.metallbj.controller.leader.state;

import org.jspecify.annotations.NullMarked;
