/**
 * Receives and sends ARP and NDP frames, with one capture for each interface and protocol.
 *
 * <p>This package owns the libpcap handles and their threads, and is the only user of pcap4j. Each capture thread
 * replies directly from the published {@link dev.metallbj.speaker.layer2.table.Announcements}. The announcer's loop
 * thread opens and closes captures and sends gratuitous frames. The package must not depend on Kubernetes or elections.
 * See behaviour 6.
 */
@NullMarked
package dev.metallbj.speaker.layer2.capture;

import org.jspecify.annotations.NullMarked;
