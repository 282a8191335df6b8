/** Benchmarks of the latency of a speaker's ARP replies. */
@NullMarked
package dev.metallbj.lab.bench.reply;

import org.jspecify.annotations.NullMarked;
