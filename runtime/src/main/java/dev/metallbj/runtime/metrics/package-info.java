/**
 * The metrics that Prometheus scrapes, in text format 0.0.4 (behaviour 9).
 *
 * <p>Micrometer's Prometheus registry holds the metrics wherever it can. This package streams the remaining families
 * itself: those with names that Micrometer would change, and those with a series per IP, pool or BGP peer
 * (docs/development/adr/0003). One scrape returns both.
 *
 * <p>All classes are thread-safe. Incrementing a counter or recording a duration neither locks nor allocates. Only
 * {@link dev.metallbj.runtime.metrics.ClientMetrics} knows what its series mean.
 */
@NullMarked
package dev.metallbj.runtime.metrics;

import org.jspecify.annotations.NullMarked;
