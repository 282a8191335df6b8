/** Benchmarks of the components' startup time, CPU usage and memory usage. */
@NullMarked
package dev.metallbj.lab.bench.resources;

import org.jspecify.annotations.NullMarked;
