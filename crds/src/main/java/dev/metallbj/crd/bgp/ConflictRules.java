package dev.metallbj.crd.bgp;

import dev.metallbj.config.IpFamily;
import dev.metallbj.config.IpRange;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.config.bgp.BfdProfile;
import dev.metallbj.config.bgp.Peer;
import java.util.List;
import java.util.Optional;

/**
 * Detects conflicts between objects that are individually valid. Each conflict is recorded as a problem of the first
 * object.
 */
final class ConflictRules {
    private ConflictRules() {}

    /** Returns whether a router could not distinguish the connections of the two peers. */
    static boolean sameConnection(Peer one, Peer other) {
        Peer.Transport a = one.transport();
        Peer.Transport b = other.transport();
        return a.address().equals(b.address())
                && a.link().equals(b.link())
                && a.port() == b.port()
                && a.vrf().equals(b.vrf())
                && a.source().equals(b.source());
    }

    static void rejectConnection(Peer peer, Peer other, FieldValidator fields) {
        fields.reject(
                peer.transport().link().isEmpty() ? "spec.peerAddress" : "spec.interface",
                peer.transport().router(),
                "is also the router of BGPPeer "
                        + other.name()
                        + ", with the same port, VRF and source address; remove one, or give them nodeSelectors"
                        + " that select different nodes");
    }

    /**
     * Returns a pool whose routes would get two local preferences or two AS paths. With serviceSelectors, the speaker
     * checks this for each Service instead.
     */
    static Optional<Pool> conflictingPool(Advertisement one, Advertisement other, List<Pool> pools) {
        boolean commonPeer = one.peers().isEmpty() || one.peers().stream().anyMatch(other::isFor);
        if ((one.localPref() == other.localPref() && one.asPathPrepend() == other.asPathPrepend())
                || !commonPeer
                || !one.serviceSelectors().isEmpty()
                || !other.serviceSelectors().isEmpty()) {
            return Optional.empty();
        }
        return pools.stream()
                .filter(pool ->
                        one.pools().contains(pool.name()) && other.pools().contains(pool.name()))
                .filter(pool -> pool.ranges().stream()
                        .map(IpRange::family)
                        .anyMatch(family -> one.prefixLength(family) == other.prefixLength(family)))
                .findFirst();
    }

    static void rejectAttributes(Advertisement advertisement, Advertisement other, Pool pool, FieldValidator fields) {
        String rest = " in BGPAdvertisement " + other.name() + " for the same routes of IPAddressPool " + pool.name()
                + "; make them equal, or give them different peers, nodes or aggregation lengths";
        if (advertisement.localPref() != other.localPref()) {
            fields.reject("spec.localPref", advertisement.localPref(), "differs from " + other.localPref() + rest);
        }
        if (advertisement.asPathPrepend() != other.asPathPrepend()) {
            // The message must not suggest 0, which is not a valid value of this field.
            fields.reject(
                    "spec.asPathPrepend",
                    advertisement.asPathPrepend() == 0 ? "" : advertisement.asPathPrepend(),
                    "differs from " + (other.asPathPrepend() == 0 ? "the omitted value" : other.asPathPrepend())
                            + rest);
        }
    }

    /** Rejects echo mode for a peer with IPv6 routes, as MetalLB does because its echo packets are IPv4 only. */
    static void checkEcho(Peer peer, List<Advertisement> advertisements, List<Pool> pools, FieldValidator fields) {
        BfdProfile profile = peer.bfd().orElse(null);
        if (profile == null || !profile.echo()) {
            return;
        }
        for (Pool pool : pools) {
            if (pool.size(IpFamily.IPV6) > 0
                    && advertisements.stream()
                            .anyMatch(
                                    one -> one.isFor(peer.name()) && one.pools().contains(pool.name()))) {
                fields.reject(
                        "spec.bfdProfile",
                        profile.name(),
                        "has echoMode, which is incompatible with the IPv6 addresses of IPAddressPool "
                                + pool.name()
                                + "; remove echoMode");
                return;
            }
        }
    }
}
