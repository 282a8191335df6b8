/**
 * Sends claims (gratuitous ARP and unsolicited neighbor advertisements) and probes, each with its own rate limit.
 *
 * <p>Frames leave through {@link dev.metallbj.speaker.layer2.send.OpenLinks}, which {@code speaker.layer2.capture}
 * implements. Replies to other hosts' requests are sent by the capture threads instead. See behaviour 6.2 and 7.
 */
@NullMarked
package dev.metallbj.speaker.layer2.send;

import org.jspecify.annotations.NullMarked;
