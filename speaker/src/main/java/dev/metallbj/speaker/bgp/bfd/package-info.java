/**
 * Implements Bidirectional Forwarding Detection in asynchronous mode (RFC 5880). The package is pure, runs on the
 * {@code bgp-sessions} thread and does not depend on sockets or BGP. Times are nanoseconds of a monotonic clock.
 */
@NullMarked
package dev.metallbj.speaker.bgp.bfd;

import org.jspecify.annotations.NullMarked;
