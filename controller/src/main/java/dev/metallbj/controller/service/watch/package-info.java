/**
 * Provides the latest known Services and node IPs to the reconciler.
 *
 * <p>Informer threads write the caches, and the reconciler thread reads them.
 */
@NullMarked
package dev.metallbj.controller.service.watch;

import org.jspecify.annotations.NullMarked;
