/**
 * Draws the manual's pictures from the measurements of a demo run ({@code make pictures}).
 *
 * <p>Does not depend on the lab: the same {@link dev.metallbj.lab.picture.Recording} always produces the same bytes.
 * Thread-safe.
 */
@NullMarked
package dev.metallbj.lab.picture;

import org.jspecify.annotations.NullMarked;
