/** Benchmarks of what a layer 2 client observes during failures, partitions, restarts and planned moves. */
@NullMarked
package dev.metallbj.lab.bench.failover;

import org.jspecify.annotations.NullMarked;
