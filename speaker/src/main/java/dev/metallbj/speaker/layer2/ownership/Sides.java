package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.packet.Reach.ApiAccess;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the proven speakers' sides of a split cluster network with this speaker's side, for one Service (behaviour
 * 7.2). The proofs of a speaker on a worse side do not count. Immutable.
 *
 * @param better the speakers to which this side leaves the Service
 * @param equal the speakers whose proofs count as they do while only gossip is blocked
 */
record Sides(Set<String> better, Set<String> equal) {
    /** @param servesOwn whether this speaker's side has a candidate and an endpoint for the Service with this first IP */
    static Sides of(ProofTracker proofs, Set<String> proven, IpAddress ip, boolean servesOwn) {
        if (proven.isEmpty() || !isSplit(proofs, proven)) {
            return new Sides(Set.of(), proven);
        }
        int own = rank(servesOwn, proofs.apiAccess());
        Set<String> better = new HashSet<>();
        Set<String> equal = new HashSet<>();
        for (String node : proven) {
            // Without a report, nothing shows that the other side announces the IP.
            Optional<Reach> reach = proofs.reach(node);
            int other = rank(reach.filter(each -> each.serves(ip)).isPresent(), apiAccess(proofs, node));
            if (other >= own) {
                (other > own ? better : equal).add(node);
            }
        }
        return new Sides(better, equal);
    }

    private static boolean isSplit(ProofTracker proofs, Set<String> proven) {
        return proofs.apiAccess() != ApiAccess.CONNECTED
                || proven.stream().anyMatch(node -> apiAccess(proofs, node) != ApiAccess.CONNECTED);
    }

    private static ApiAccess apiAccess(ProofTracker proofs, String node) {
        return proofs.reach(node).map(Reach::apiAccess).orElse(ApiAccess.CONNECTED);
    }

    /**
     * A side that cannot serve outranks no other, because that one's report may be about another IP. A group that is cut
     * off may be most of the cluster, so only a single node ranks lower for that.
     */
    private static int rank(boolean serves, ApiAccess access) {
        return !serves ? 0 : access == ApiAccess.CUT_OFF_ALONE ? 1 : 2;
    }
}
