/**
 * Writes statuses that can be delayed, and each component's ConfigurationState (behaviour 1.3 and 1.4).
 *
 * <p>This package decides when a status is written, skips writes that would change nothing, and retries failures. It
 * does I/O, and each instance belongs to the thread of its
 * {@link dev.metallbj.runtime.report.BatchedWrites.Scheduling}. Except for the ConfigurationState, it does not know
 * what is reported.
 */
@NullMarked
package dev.metallbj.runtime.report;

import org.jspecify.annotations.NullMarked;
