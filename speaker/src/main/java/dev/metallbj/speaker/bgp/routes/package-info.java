/** Which prefixes this node announces to which peer, and with which attributes. Pure; on the thread {@code bgp-routes}. Knows nothing of sessions. */
@NullMarked
package dev.metallbj.speaker.bgp.routes;

import org.jspecify.annotations.NullMarked;
