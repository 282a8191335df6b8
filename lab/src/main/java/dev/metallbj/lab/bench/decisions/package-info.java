/**
 * JMH benchmarks of the allocator, the planner and the election. They have their own package because JMH generates
 * classes in a subpackage.
 *
 * <p>Runs on one thread in JVMs that JMH starts. Pure.
 */
@NullMarked
package dev.metallbj.lab.bench.decisions;

import org.jspecify.annotations.NullMarked;
