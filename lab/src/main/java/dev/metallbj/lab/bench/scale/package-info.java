/** Benchmarks of the API requests that the components send per Service. */
@NullMarked
package dev.metallbj.lab.bench.scale;

import org.jspecify.annotations.NullMarked;
