/**
 * The {@code metallb.io/v1beta1} custom resources as Java classes, and their conversion to
 * {@link dev.metallbj.config.Config} (behaviour 1 and 12).
 *
 * <p>This package defines the field names, defaults and limits of all kinds except those of BGP, and the manifests in
 * {@code crds/manifests} are generated from it. It runs on the caller's thread, has no state and does no I/O. Specs and
 * statuses are records, because informers cache them and share them between threads. It does not depend on Services,
 * nodes, the allocator or the network.
 */
@NullMarked
package dev.metallbj.crd;

import org.jspecify.annotations.NullMarked;
