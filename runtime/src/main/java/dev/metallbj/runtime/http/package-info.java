/**
 * Opens the metrics, health, webhook and status page ports, and holds the state behind the health probes.
 *
 * <p>This package does not know what is measured, what makes a component healthy, or who issues a certificate. Handlers
 * implement the {@code jdk.httpserver} interfaces.
 *
 * <p>Sources: behaviour 8.2 and 9.
 */
@NullMarked
package dev.metallbj.runtime.http;

import org.jspecify.annotations.NullMarked;
