/**
 * Serves the metrics, health, webhook and status page ports, and holds the state behind the health probes.
 *
 * <p>A port must respond regardless of what other clients do. Each has one non-blocking thread, and up to four threads
 * that run its handlers. This package does not know what is measured, what makes a component healthy, or who issues a
 * certificate.
 *
 * <p>Sources: behaviour 8.2 and 9, RFC 9110 and RFC 9112. Handlers implement the {@code jdk.httpserver} interfaces.
 */
@NullMarked
package dev.metallbj.runtime.http;

import org.jspecify.annotations.NullMarked;
