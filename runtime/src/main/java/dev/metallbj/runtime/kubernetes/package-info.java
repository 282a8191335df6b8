/**
 * Provides access to the API server: the client, request timeouts, error classification and patches.
 *
 * <p>This package does I/O. It does not know about pools, allocation or the election.
 *
 * <p>Sources: behaviour 4, and Kubernetes API concepts (pagination, watches, 410 Gone).
 */
@NullMarked
package dev.metallbj.runtime.kubernetes;

import org.jspecify.annotations.NullMarked;
