/**
 * Writes this speaker's status objects: ServiceL2Status, ServiceBGPStatus, BGPSessionState and the node's
 * ConfigurationState.
 *
 * <p>The desired state is kept by key instead of as a queue of changes, so memory stays bounded while the API server is
 * unreachable. An on-demand reporting thread computes the writes, and request threads send them. Failover waits for
 * none of them. See behaviour 1.3 and 1.4.
 */
@NullMarked
package dev.metallbj.speaker.status;

import org.jspecify.annotations.NullMarked;
