/**
 * Writes Kubernetes Events in the background, with deduplication, rate limits and retries (behaviour 4).
 *
 * <p>Any thread may record an Event. Two threads write them, and exit when there are none.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.events;

import org.jspecify.annotations.NullMarked;
