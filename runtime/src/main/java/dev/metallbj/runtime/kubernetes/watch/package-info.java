/**
 * Supervises the client's watches: restarts those that may be dead, relists after an etcd restore, and reports stale
 * caches.
 *
 * <p>The classes are HTTP interceptors, so they cover JOSDK's informers as well as our own. They run on the client's
 * reader and timer threads, and do not know who uses a watch.
 *
 * <p>Sources: Kubernetes API concepts (watch bookmarks, 410 Gone), and the watch cache of kube-apiserver 1.34, which
 * sends a bookmark about once a minute.
 */
@NullMarked
package dev.metallbj.runtime.kubernetes.watch;

import org.jspecify.annotations.NullMarked;
