/**
 * Finds the path to a router and opens BGP and BFD sockets with options that Java does not offer. Linux only. Each
 * connection attempt runs on its own {@code bgp-dial} thread, because it blocks.
 */
@NullMarked
package dev.metallbj.speaker.bgp.socket;

import org.jspecify.annotations.NullMarked;
