/**
 * Encodes and decodes Ethernet, ARP and NDP frames, decides whether a frame gets a reply, and extracts claims.
 *
 * <p>The package is pure: it has no I/O, clock, threads or logging. It runs on the capture threads, where the path from
 * a captured frame to its reply does not allocate, and on the announcer's thread for outgoing frames. It must not
 * depend on pcap, Services or the election. See RFC 826, 5227, 4861 and 4862, and behaviour 6, 7 and 12.
 */
@NullMarked
package dev.metallbj.speaker.layer2.packet;

import org.jspecify.annotations.NullMarked;
