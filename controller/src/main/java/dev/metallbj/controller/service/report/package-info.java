/**
 * Emits the Events, logs and metrics about IP assignment.
 *
 * <p>Runs on the reconciler thread.
 */
@NullMarked
package dev.metallbj.controller.service.report;

import org.jspecify.annotations.NullMarked;
