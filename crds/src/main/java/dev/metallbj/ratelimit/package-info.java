/**
 * Rate limiting for API requests and probes. The package is pure.
 *
 * <p>Callers pass the time, and each limiter belongs to its caller's thread or lock.
 */
@NullMarked
package dev.metallbj.ratelimit;

import org.jspecify.annotations.NullMarked;
