/** Benchmarks of the latency, throughput and CPU cost of a speaker's ARP and NDP replies. */
@NullMarked
package dev.metallbj.lab.bench.reply;

import org.jspecify.annotations.NullMarked;
