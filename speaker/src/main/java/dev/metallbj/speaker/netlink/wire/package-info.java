/**
 * Encodes and decodes rtnetlink messages for links, addresses and neighbors.
 *
 * <p>The package is pure and thread-safe. It does not use sockets or decide which interfaces matter. Every length is
 * checked against its container, and a malformed message is skipped and counted.
 *
 * <p>See Linux {@code linux/netlink.h}, {@code linux/rtnetlink.h}, {@code linux/if_link.h}, {@code linux/if_addr.h} and
 * {@code linux/neighbour.h}, and RFC 3549 sections 2.2, 2.3 and 3.
 */
@NullMarked
package dev.metallbj.speaker.netlink.wire;

import org.jspecify.annotations.NullMarked;
