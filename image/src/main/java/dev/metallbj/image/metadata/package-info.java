/**
 * Registers what the components reach by reflection, JNI or resource name with GraalVM Native Image.
 *
 * <p>This package runs in the compiler and uses only its public API. The binary does not contain it.
 */
@NullMarked
package dev.metallbj.image.metadata;

import org.jspecify.annotations.NullMarked;
