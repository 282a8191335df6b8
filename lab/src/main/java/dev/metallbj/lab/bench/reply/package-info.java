/** Benchmarks of the latency and CPU cost of a speaker's ARP replies. */
@NullMarked
package dev.metallbj.lab.bench.reply;

import org.jspecify.annotations.NullMarked;
