/**
 * Watches the inputs for home nodes: speaker Pods, advertisements and speaker reports. Also reports nodes whose CPU
 * architecture has no speaker image.
 *
 * <p>These watches are separate from all others, because IP assignment must work without them. Listeners run on the
 * client's callback thread, and the reconciler thread reads the results. The choice itself is in
 * {@link dev.metallbj.controller.placement.choice}.
 */
@NullMarked
package dev.metallbj.controller.placement;

import org.jspecify.annotations.NullMarked;
