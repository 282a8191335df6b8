/**
 * Rate limiting for requests to the API server.
 *
 * <p>Callers pass the time, and each limiter belongs to its caller's thread or lock.
 */
@NullMarked
package dev.metallbj.runtime.ratelimit;

import org.jspecify.annotations.NullMarked;
