/**
 * Runs gossip members on loopback addresses, without a lab: this project's agents in this JVM, and Debian's
 * {@code serf}, which embeds hashicorp/memberlist, as processes.
 *
 * <p>Thread-safe and not pure. Does not depend on the API server or on network namespaces. See serf-agent(1).
 */
@NullMarked
package dev.metallbj.lab.gossip;

import org.jspecify.annotations.NullMarked;
