/** Benchmarks of the API requests and frames that the components send per Service in large clusters. */
@NullMarked
package dev.metallbj.lab.bench.scale;

import org.jspecify.annotations.NullMarked;
