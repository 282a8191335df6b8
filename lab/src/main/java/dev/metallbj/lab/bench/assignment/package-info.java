/** Benchmarks of how quickly the controller assigns IPs, and with how many writes. */
@NullMarked
package dev.metallbj.lab.bench.assignment;

import org.jspecify.annotations.NullMarked;
