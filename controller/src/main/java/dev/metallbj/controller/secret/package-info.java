/**
 * Creates the Secret that holds the gossip key (behaviour 8.3).
 *
 * <p>A dedicated thread does the I/O and exits once the Secret exists. The package does not depend on Services or
 * pools.
 */
@NullMarked
package dev.metallbj.controller.secret;

import org.jspecify.annotations.NullMarked;
