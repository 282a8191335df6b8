/** Benchmarks of components that have run for a long time in a cluster that keeps changing. */
@NullMarked
package dev.metallbj.lab.bench.aging;

import org.jspecify.annotations.NullMarked;
