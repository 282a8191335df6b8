package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.Reach;
import dev.metallbj.speaker.layer2.packet.Reach.Side;
import dev.metallbj.speaker.layer2.probe.ApiView;
import dev.metallbj.speaker.layer2.probe.ProofTracker;
import java.util.HashSet;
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
        if (proven.isEmpty()) {
            return new Sides(Set.of(), proven);
        }
        Set<String> better = new HashSet<>();
        Set<String> equal = new HashSet<>();
        for (String node : proven) {
            Reach reach = proofs.reach(node);
            int own = rank(servesOwn, proofs.side(), proofs.view(node) == ApiView.OLDER);
            int other = rank(reach.serves(ip), reach.side(), proofs.view(node) == ApiView.NEWER);
            if (other == own || !proofs.isBeyondSplit(node)) {
                equal.add(node);
            } else if (other > own) {
                better.add(node);
            }
        }
        return new Sides(better, equal);
    }

    /**
     * A side that cannot serve outranks no other, because that one's report may be about another IP. A group that is cut
     * off may be most of the cluster, so only a single node ranks lower for that. Of two groups, the one that reads the
     * API ranks higher, because only its kube-proxy will learn which Pods are out of reach. For a single node, reading the
     * API shows nothing: it may be a control plane node that has lost all others.
     */
    private static int rank(boolean serves, Side side, boolean hasReadMore) {
        return !serves ? 0 : side == Side.CUT_OFF_ALONE ? 1 : hasReadMore ? 3 : 2;
    }
}
