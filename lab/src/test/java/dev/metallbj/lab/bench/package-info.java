/** Tests the benchmark code, and uses it to check the components' resource usage. */
@org.jspecify.annotations.NullMarked
package dev.metallbj.lab.bench;
