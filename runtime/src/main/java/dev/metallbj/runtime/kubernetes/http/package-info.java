/**
 * Configures fabric8's JDK HTTP client for the API server, and adds what it lacks: timeouts for every response, a
 * deadline for writes, CA reloading and failover between addresses (docs/development/adr/0026).
 *
 * <p>This package does I/O and knows nothing about resources. Each client reads its responses on one thread,
 * {@code kubernetes-http}. The JDK adds a selector thread, and completes its futures in the common pool.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.http;

import org.jspecify.annotations.NullMarked;
