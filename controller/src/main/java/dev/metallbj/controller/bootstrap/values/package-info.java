/**
 * Applies the pools and advertisements from the chart values. The chart's {@code objects.yaml} renders them into one
 * ConfigMap. As part of the Helm release, they could not be created before their CRDs, hooks would recreate them at
 * every upgrade, and uninstalling would delete them.
 *
 * <p>{@code ValuesDocument} and {@code ObjectsPlan} are pure. {@code ValuesReconciler} has its own thread, on which
 * {@code ValuesPlanner} and {@code ValuesApplier} do the I/O. The package does not depend on Services or the allocator.
 */
@NullMarked
package dev.metallbj.controller.bootstrap.values;

import org.jspecify.annotations.NullMarked;
