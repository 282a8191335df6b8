package dev.metallbj.memberlist.state;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rechecks suspects of this implementation every ProbeTimeout until the suspicion ends, if this node observed the
 * failure or would take over from the suspect. At 1% loss, a single probe would be wrong too often for the short
 * timeouts of {@link Parameters#FAST}.
 */
final class SuspectRechecker {
    /** About this many members with a second-hand suspicion recheck the suspect per ProbeTimeout. */
    private static final int SECOND_HAND_CHECKERS = 25;

    private final NodeTable nodes;
    private final LocalNode self;
    private final ParameterSelector profiles;
    private final Prober prober;
    private final Map<String, Long> nextRechecks = new HashMap<>();
    private Set<String> successions = Set.of();

    SuspectRechecker(NodeTable nodes, LocalNode self, ParameterSelector profiles, Prober prober) {
        this.nodes = nodes;
        this.self = self;
        this.profiles = profiles;
        this.prober = prober;
    }

    void setWatchedMembers(Set<String> names) {
        successions = names;
    }

    int pending() {
        return nextRechecks.size();
    }

    long wakeAt() {
        long at = Long.MAX_VALUE;
        if (nextRechecks.isEmpty()) {
            return at;
        }
        for (long recheckAt : nextRechecks.values()) {
            at = Math.min(at, recheckAt);
        }
        return at;
    }

    /** Starts the rechecks that are due. Level-triggered; call it after every step. */
    void run(long now) {
        if (!nextRechecks.isEmpty()) {
            nextRechecks.keySet().removeIf(name -> !isWatched(nodes.find(name)));
        }
        for (Node node : nodes.suspects()) {
            if (isWatched(node) && now >= nextRechecks.getOrDefault(node.name(), now)) {
                nextRechecks.put(node.name(), now + recheckInterval(node));
                prober.recheck(node, now);
            }
        }
    }

    /**
     * Returns the recheck interval. In large groups it is longer for second-hand suspicions, because all members
     * together would overload a slow one. That is still enough to doubt a false death, and the first-hand observers
     * report a real one.
     */
    private long recheckInterval(Node node) {
        long timeout = profiles.of(node).probeTimeout().toNanos();
        boolean isFirstHand = node.suspicion().map(Suspicion::isFirstHand).orElse(false);
        return isFirstHand ? timeout : timeout * Math.ceilDiv(nodes.known(), SECOND_HAND_CHECKERS);
    }

    private boolean isWatched(@Nullable Node node) {
        if (node == null || self.isLeaving()) {
            return false;
        }
        // The cheap check comes first, because there may be many second-hand suspects.
        boolean matters = node.suspicion()
                .map(suspicion ->
                        suspicion.silence() != FailureEvidence.SECOND_HAND || successions.contains(node.name()))
                .orElse(false);
        return matters && profiles.isOurs(node);
    }
}
