/**
 * Owns the connections to the API server: HTTP/1.1 (RFC 9112) over TLS below the fabric8 client (docs/development/adr/0026).
 *
 * <p>An edge. Thread: one loop for each client, {@code kubernetes-http}. Must not know what is requested, or what a response means.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.transport;

import org.jspecify.annotations.NullMarked;
