/**
 * Caches API objects with informers, and starts optional watches once RBAC allows them.
 *
 * <p>Listeners run on the callback thread of the client and must not block. Any thread may read a cache.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.informer;

import org.jspecify.annotations.NullMarked;
