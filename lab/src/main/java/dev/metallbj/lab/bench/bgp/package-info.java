/** Benchmarks of BGP with real routers. */
@NullMarked
package dev.metallbj.lab.bench.bgp;

import org.jspecify.annotations.NullMarked;
