/** Runs the JMH benchmarks and converts their results to rows. */
@NullMarked
package dev.metallbj.lab.bench.micro;

import org.jspecify.annotations.NullMarked;
