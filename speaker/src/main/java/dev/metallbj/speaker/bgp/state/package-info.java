/**
 * Implements a BGP session as a state machine (RFC 4271 section 8). The inputs are time and bytes, and the outputs are
 * messages and effects.
 *
 * <p>The package is pure, runs on the {@code bgp-sessions} thread and does not depend on sockets or Services. Times are
 * nanoseconds of a monotonic clock.
 */
@NullMarked
package dev.metallbj.speaker.bgp.state;

import org.jspecify.annotations.NullMarked;
