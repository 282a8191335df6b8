/**
 * Decides which prefixes this node announces to each peer, and with which attributes. The package is pure, runs on the
 * {@code bgp-routes} thread and does not depend on sessions.
 */
@NullMarked
package dev.metallbj.speaker.bgp.routes;

import org.jspecify.annotations.NullMarked;
