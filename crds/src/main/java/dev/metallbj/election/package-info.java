/**
 * Elects the node that announces a Service's IPs. Every speaker computes the same result without coordination.
 *
 * <p>This package defines the candidates, their ranking and their interfaces. It is pure: it takes views and returns a
 * {@link dev.metallbj.election.Decision}, with no I/O, clock, randomness or logging. Values are immutable and
 * thread-safe. Speakers use it to decide, and the controller to explain and predict. It must not depend on the source
 * of the views, on gossip or on frames. See behaviour 5.
 */
@NullMarked
package dev.metallbj.election;

import org.jspecify.annotations.NullMarked;
