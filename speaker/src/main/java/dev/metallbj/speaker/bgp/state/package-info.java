/**
 * One BGP session as a state machine: time and bytes in, bytes and effects out (RFC 4271 section 8). Pure; on the thread {@code bgp-sessions}. Times are
 * nanoseconds of a monotonic clock. Knows nothing of sockets or Services.
 */
@NullMarked
package dev.metallbj.speaker.bgp.state;

import org.jspecify.annotations.NullMarked;
