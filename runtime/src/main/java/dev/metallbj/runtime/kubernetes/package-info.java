/**
 * Provides access to the API server: the client, informer caches, Events and Service status patches.
 *
 * <p>This package does I/O. Listeners run on the client's callback thread and must not block. Further threads write
 * Events and check permissions on demand. The package does not know about pools, allocation or the election.
 *
 * <p>Sources: behaviour 4, and Kubernetes API concepts (pagination, watches, 410 Gone).
 */
@NullMarked
package dev.metallbj.runtime.kubernetes;

import org.jspecify.annotations.NullMarked;
