/**
 * Starts a component in the native binary.
 *
 * <p>The JVM image does not contain this package.
 */
@NullMarked
package dev.metallbj.image.binary;

import org.jspecify.annotations.NullMarked;
