/** Tests how the benchmark of aged components evaluates its samples. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.bench.aging;
