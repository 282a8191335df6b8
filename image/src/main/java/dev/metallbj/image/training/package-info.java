/**
 * Runs both components on loopback, without privileges. The run trains the JVM image's AOT caches, and checks the
 * native binary.
 *
 * <p>Neither image contains this package.
 */
@NullMarked
package dev.metallbj.image.training;

import org.jspecify.annotations.NullMarked;
