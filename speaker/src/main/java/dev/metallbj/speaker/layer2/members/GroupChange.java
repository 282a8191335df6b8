package dev.metallbj.speaker.layer2.members;

import dev.metallbj.speaker.membership.GroupSnapshot;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.GroupSnapshot.Phase;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import dev.metallbj.speaker.membership.meta.MemberMeta;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Compares two gossip membership snapshots for the announcer. */
public record GroupChange(GroupSnapshot before, GroupSnapshot after) {
    /**
     * Returns the nodes that have died, left, or changed which IPs they can announce. Other nodes may have to take over
     * their IPs. The result is empty if no election is affected.
     */
    public Optional<Set<String>> lost() {
        Set<String> lost = new HashSet<>(before.live());
        boolean sameLive = lost.equals(after.live());
        lost.removeAll(after.live());
        Set<String> moved = withChangedMetadata();
        lost.addAll(moved);
        return sameLive && moved.isEmpty() && isSameForRules() ? Optional.empty() : Optional.of(lost);
    }

    /**
     * Returns whether a member has appeared that may have announced this node's IPs, so that clients may still cache
     * its MAC address.
     */
    public boolean hasReturned() {
        for (Map.Entry<String, Peer> entry : after.peers().entrySet()) {
            Peer peer = entry.getValue();
            Peer was = before.peers().get(entry.getKey());
            boolean wasDead = was != null && was.status() == Status.DEAD;
            boolean metAlone = (was == null || !was.isLive())
                    && peer.meta().map(MemberMeta::announcedAlone).orElse(false);
            boolean isNew = was == null && before.phase() == Phase.JOINED;
            if (peer.isLive() && (wasDead || metAlone || isNew)) {
                return true;
            }
        }
        return before.phase() == Phase.ALONE && after.phase() == Phase.JOINED;
    }

    /** Returns whether a member has been declared dead. */
    public boolean hasDeath() {
        return before.live().stream().anyMatch(node -> after.status(node) == Status.DEAD);
    }

    private Set<String> withChangedMetadata() {
        Set<String> changed = new HashSet<>(after.live());
        changed.removeIf(node -> liveMeta(before, node)
                .flatMap(old -> liveMeta(after, node).map(current -> MetadataConverter.areEquivalent(old, current)))
                .orElse(true));
        return changed;
    }

    private static Optional<MemberMeta> liveMeta(GroupSnapshot group, String node) {
        return Optional.ofNullable(group.peers().get(node)).filter(Peer::isLive).flatMap(Peer::meta);
    }

    /** Returns whether the inputs of the rule set negotiation are unchanged. */
    private boolean isSameForRules() {
        for (Map.Entry<String, Peer> entry : after.peers().entrySet()) {
            Peer was = before.peers().get(entry.getKey());
            if (was == null || !rulesOf(was).equals(rulesOf(entry.getValue()))) {
                return false;
            }
        }
        return before.joinedAt() == after.joinedAt();
    }

    private static List<Integer> rulesOf(Peer peer) {
        return peer.meta()
                .map(meta -> List.of(meta.newestRules(), meta.rulesInUse()))
                .orElse(List.of());
    }
}
