/**
 * Runs all BGP and BFD sessions on their sockets. The {@code bgp-sessions} thread exists while there is a peer. It
 * blocks only in its selector, never on the API server, the log or a full socket, so that keepalives are sent on time.
 * The {@code bgp-addresses} thread reads interface addresses for it. This package does not depend on Services.
 */
@NullMarked
package dev.metallbj.speaker.bgp.peering;

import org.jspecify.annotations.NullMarked;
