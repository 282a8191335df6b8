/**
 * The loop that runs all BGP and BFD sessions on their sockets: the thread {@code bgp-sessions}, which is there while there is a peer. It waits for
 * nothing but its selector (no API server, no log, no full socket), so that keepalives leave on time. Knows nothing of Services.
 */
@NullMarked
package dev.metallbj.speaker.bgp.peering;

import org.jspecify.annotations.NullMarked;
