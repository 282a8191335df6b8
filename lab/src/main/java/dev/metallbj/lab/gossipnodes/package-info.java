/**
 * Lab nodes whose speakers only gossip, as agents in this JVM that share one host.
 *
 * <p>Owns that host, the Node and Pod objects and the agents. Not thread-safe and not pure. Does not know what the
 * nodes would announce.
 */
@NullMarked
package dev.metallbj.lab.gossipnodes;

import org.jspecify.annotations.NullMarked;
