/**
 * Runs etcd and kube-apiserver as child processes, and provides clients, tokens and manifests for them.
 *
 * <p>This package owns the two processes, their data and their keys. Call {@code start} and {@code stop} from one
 * thread; clients are thread-safe. It does not depend on MetalLB. The flags follow etcd 3.6 and kube-apiserver 1.34.
 */
@NullMarked
package dev.metallbj.lab.apiserver;

import org.jspecify.annotations.NullMarked;
