/**
 * Decides which clients may scrape metrics over HTTPS. The API server authenticates the token and authorizes {@code
 * /metrics}, and the decision is cached.
 *
 * <p>This package does I/O on the metrics port's threads. It does not know how HTTP is served or what is measured.
 *
 * <p>Sources: the Kubernetes TokenReview and SubjectAccessReview APIs, and RFC 6750 (bearer tokens).
 */
@NullMarked
package dev.metallbj.runtime.access;

import org.jspecify.annotations.NullMarked;
