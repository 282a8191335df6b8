/**
 * Announces Services with BGP: converts the cluster's objects into routes and sessions, and reports their state.
 *
 * <p>The code runs on the on-demand {@code bgp-routes} thread. No class in this package or its subpackages is loaded
 * before a BGPPeer exists. BGP does not depend on gossip or the election.
 */
@NullMarked
package dev.metallbj.speaker.bgp;

import org.jspecify.annotations.NullMarked;
