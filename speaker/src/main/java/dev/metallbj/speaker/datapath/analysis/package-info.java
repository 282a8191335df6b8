/**
 * Finds problems on the path of a packet to a pool's IP, using this node's interfaces, addresses, routes and kernel
 * parameters.
 *
 * <p>The package is pure and thread-safe. It does not depend on how its input is read or how findings are reported. See
 * behaviour 6 and 7.5, RFC 3704 section 2.2, and {@code arp_ignore} and {@code rp_filter} in Linux's
 * {@code Documentation/networking/ip-sysctl.rst}.
 */
@NullMarked
package dev.metallbj.speaker.datapath.analysis;

import org.jspecify.annotations.NullMarked;
