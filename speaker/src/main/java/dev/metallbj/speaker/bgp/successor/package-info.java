/**
 * Predicts whether another speaker will run on this node, which decides between a graceful restart and a withdrawal.
 * Runs once, during shutdown, on the {@code bgp-successor} thread.
 */
@NullMarked
package dev.metallbj.speaker.bgp.successor;

import org.jspecify.annotations.NullMarked;
