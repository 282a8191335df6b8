/**
 * The custom resources of BGP as Java classes, and their translation into {@link dev.metallbj.config.bgp.BgpConfig}.
 *
 * <p>Owns their field names, defaults and bounds; the manifests in {@code crds/manifests} are generated from these classes. Runs on the
 * caller's thread; holds no state and does no I/O. Must not know: Services, sessions, the network.
 */
@NullMarked
package dev.metallbj.crd.bgp;

import org.jspecify.annotations.NullMarked;
