/**
 * The speaker's view of the cluster.
 *
 * <p>This package caches Services, EndpointSlices, Nodes, pools, advertisements and speaker Pods, and converts them to
 * the types of {@link dev.metallbj.election} and {@link dev.metallbj.config}. Listeners run on the client's callback
 * thread, and lookups on the announcer's loop thread. It must not depend on election results, interfaces or frames. See
 * behaviour 2, 3, 5 and 6.
 */
@NullMarked
package dev.metallbj.speaker.cluster;

import org.jspecify.annotations.NullMarked;
