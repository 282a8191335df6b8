package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.election.Members;
import dev.metallbj.election.NodeSnapshot;
import dev.metallbj.election.RuleSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes at one moment, with the variants that show why a node has lost its rank. Immutable.
 *
 * @param current the snapshot that ranks the nodes
 * @param withoutFailures the same, as if no interface had failed
 * @param withoutSoftDemotions see {@link NodeSnapshot#withoutSoftDemotions}
 */
public record ElectionViews(
        NodeSnapshot current, NodeSnapshot withoutFailures, Optional<NodeSnapshot> withoutSoftDemotions) {
    /** The value before the nodes have been read. */
    static final ElectionViews NONE = of(new NodeSnapshot(List.of(), Members.EVERY_NODE, false, RuleSet.CLASSIC));

    static ElectionViews of(NodeSnapshot only) {
        return new ElectionViews(only, only, Optional.empty());
    }

    /** Applies {@link NodeSnapshot#withServicesFirst} to all variants. */
    ElectionViews withServicesFirst(Set<Integer> digests) {
        return new ElectionViews(
                current.withServicesFirst(digests),
                withoutFailures.withServicesFirst(digests),
                withoutSoftDemotions.map(snapshot -> snapshot.withServicesFirst(digests)));
    }
}
