/**
 * Bidirectional Forwarding Detection in asynchronous mode (RFC 5880). Pure; on the thread {@code bgp-sessions}. Times are nanoseconds of a monotonic
 * clock. Knows nothing of sockets or of BGP.
 */
@NullMarked
package dev.metallbj.speaker.bgp.bfd;

import org.jspecify.annotations.NullMarked;
