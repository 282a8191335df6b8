/**
 * The benchmarks, with one class for each. They run the components that {@code make dist} builds.
 *
 * <p>Each benchmark starts and removes its own lab, on the main thread. Not pure.
 */
@NullMarked
package dev.metallbj.lab.bench;

import org.jspecify.annotations.NullMarked;
