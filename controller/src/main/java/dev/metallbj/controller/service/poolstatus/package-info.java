/**
 * Writes the status of each IPAddressPool and the ConfigurationState {@code controller} (behaviour 1).
 *
 * <p>Only the leader writes. Writes are batched, and skipped if they would change nothing. The package runs on the
 * reconciler thread and sends its requests on a separate thread, because the reconciler must not block. It sees only
 * the allocator's counters.
 */
@NullMarked
package dev.metallbj.controller.service.poolstatus;

import org.jspecify.annotations.NullMarked;
