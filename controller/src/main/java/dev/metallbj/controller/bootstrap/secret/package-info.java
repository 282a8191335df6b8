/**
 * Creates the Secret that holds the gossip key (behaviour 8.3).
 *
 * <p>A background task retries until the Secret exists. The package does not depend on Services or pools.
 */
@NullMarked
package dev.metallbj.controller.bootstrap.secret;

import org.jspecify.annotations.NullMarked;
