/**
 * What BGPPeer, BGPAdvertisement, Community and BFDProfile mean, with every name resolved and every default filled in.
 *
 * <p>Pure, immutable, any thread. Knows nothing of Kubernetes' classes or of BGP's messages.
 */
@NullMarked
package dev.metallbj.config.bgp;

import org.jspecify.annotations.NullMarked;
