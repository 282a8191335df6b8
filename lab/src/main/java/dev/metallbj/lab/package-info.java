/**
 * Simulates a cluster on one machine for tests, the demo and benchmarks. It has a real API server, nodes and a client
 * as network namespaces on one segment, the components as processes, and network fault injection.
 * {@link dev.metallbj.lab.Lab} is the entry point.
 *
 * <p>Everything is removed with the run (see {@code dev.metallbj.lab.run}). Types are thread-safe unless they document
 * otherwise. The package treats the components as black boxes.
 */
@NullMarked
package dev.metallbj.lab;

import org.jspecify.annotations.NullMarked;
