/** The interface that a benchmark implements, and the values that it reports. */
@NullMarked
package dev.metallbj.lab.bench.measure;

import org.jspecify.annotations.NullMarked;
