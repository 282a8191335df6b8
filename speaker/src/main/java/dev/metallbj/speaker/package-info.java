/**
 * The speaker, which announces Service IPs from the nodes.
 *
 * <p>This package has {@code main} and the flags, and connects the subpackages that do the work. See behaviour 8.
 */
@NullMarked
package dev.metallbj.speaker;

import org.jspecify.annotations.NullMarked;
