/**
 * Sends claims (gratuitous ARP and unsolicited neighbor advertisements) and probes, each with its own rate limit.
 *
 * <p>Frames leave through {@link dev.metallbj.speaker.announce.send.OpenLinks}, which {@code speaker.capture}
 * implements. Replies to other hosts' requests are sent by the capture threads instead. See behaviour 6.2 and 7.
 */
@NullMarked
package dev.metallbj.speaker.announce.send;

import org.jspecify.annotations.NullMarked;
