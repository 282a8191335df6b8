/**
 * Reports the JVM's heap size, flags and AOT cache, and keeps the heap close to the live data.
 *
 * <p>This package reads management beans and /proc. It starts no threads and does not know the components.
 */
@NullMarked
package dev.metallbj.runtime.jvm;

import org.jspecify.annotations.NullMarked;
