/**
 * Step 1: reads the cluster into a snapshot. {@code SnapshotCollector} uses only the controller's permanent caches. The
 * other classes watch and poll while the status page or the plugin is in use. Runs on the caller's thread, the client's
 * callback thread and two on-demand threads.
 */
@NullMarked
package dev.metallbj.controller.diagnosis.collect;

import org.jspecify.annotations.NullMarked;
