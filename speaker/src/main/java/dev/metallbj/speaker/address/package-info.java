/**
 * Detects that the node has a new address, which the speaker can get only through a restart (behaviour 8.7), and
 * selects the addresses on which it serves metrics.
 *
 * <p>The package is not pure. It reads the Node or the speaker's Pod on the {@code node-address} thread, which exists
 * only while the gossip address is missing.
 */
@NullMarked
package dev.metallbj.speaker.address;

import org.jspecify.annotations.NullMarked;
