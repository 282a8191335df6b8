/**
 * The BGP custom resources as Java classes, and their conversion to {@link dev.metallbj.config.bgp.BgpConfig}.
 *
 * <p>This package defines their field names, defaults and limits, and the manifests in {@code crds/manifests} are
 * generated from it. It runs on the caller's thread, has no shared state and does no I/O. It does not depend on
 * Services, sessions or the network.
 */
@NullMarked
package dev.metallbj.crd.bgp;

import org.jspecify.annotations.NullMarked;
