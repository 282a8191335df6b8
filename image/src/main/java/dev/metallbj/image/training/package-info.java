/**
 * Runs both components on loopback, without privileges. The run trains the JVM image's AOT caches, and checks the
 * native binary.
 *
 * <p>The JVM image does not contain this package. The native binary contains only {@code TrainingSpeaker} and its
 * interface.
 */
@NullMarked
package dev.metallbj.image.training;

import org.jspecify.annotations.NullMarked;
