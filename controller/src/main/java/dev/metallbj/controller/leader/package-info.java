/**
 * Leader election among the controller's replicas.
 *
 * <p>This package owns the Lease {@code metallb-controller} and the {@link dev.metallbj.controller.leader.Term}s of
 * this process. A pure state machine makes the decisions. {@link dev.metallbj.controller.leader.Leadership} does the
 * I/O, with one thread for the state machine and one for requests. The package does not know what a leader does.
 */
@NullMarked
package dev.metallbj.controller.leader;

import org.jspecify.annotations.NullMarked;
