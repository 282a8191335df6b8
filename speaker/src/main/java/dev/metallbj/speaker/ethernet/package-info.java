/** The Ethernet address, which gossip, netlink and the layer 2 packages share. Pure, and usable on any thread. */
@NullMarked
package dev.metallbj.speaker.ethernet;

import org.jspecify.annotations.NullMarked;
