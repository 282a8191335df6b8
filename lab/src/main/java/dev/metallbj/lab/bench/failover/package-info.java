/** Benchmarks of what a layer 2 client observes when nodes fail, freeze or lose packets. */
@NullMarked
package dev.metallbj.lab.bench.failover;

import org.jspecify.annotations.NullMarked;
