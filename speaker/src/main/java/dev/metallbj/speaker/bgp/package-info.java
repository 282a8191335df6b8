/**
 * Announcing by BGP: from the cluster's objects to routes and sessions, and what users are told of them. On the thread {@code bgp-routes}, which is there
 * while there is work. Nothing here or below is loaded before there is a BGPPeer. Knows nothing of gossip or the election.
 */
@NullMarked
package dev.metallbj.speaker.bgp;

import org.jspecify.annotations.NullMarked;
