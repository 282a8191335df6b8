/**
 * The validated model of BGPPeer, BGPAdvertisement, Community and BFDProfile, with references resolved and defaults
 * applied.
 *
 * <p>The package is pure and its types are immutable. It does not depend on Kubernetes classes or BGP messages.
 */
@NullMarked
package dev.metallbj.config.bgp;

import org.jspecify.annotations.NullMarked;
