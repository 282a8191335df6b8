/**
 * Tells GraalVM Native Image what the components reach by reflection, JNI or resource name.
 *
 * <p>This package runs in the compiler and uses only its public API. The binary does not contain it.
 */
@NullMarked
package dev.metallbj.image.metadata;

import org.jspecify.annotations.NullMarked;
