package dev.metallbj.memberlist;

import dev.metallbj.memberlist.View.Phase;
import dev.metallbj.memberlist.state.Endpoint;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tracks this member's progress in joining. It has joined when a push/pull sync with a peer has succeeded. It is alone
 * when repeated attempts to contact every peer have failed for two seconds. Does no I/O. Used by the gossip thread.
 */
final class JoinTracker {
    private static final long RETRY_INTERVAL = Duration.ofMillis(200).toNanos();
    private static final long JOIN_TIMEOUT = Duration.ofSeconds(2).toNanos();

    /** How long to wait for the other syncs after the first success, because they may correct stale state. */
    private static final long SETTLE_TIME = Duration.ofMillis(300).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private Phase phase = Phase.STARTING;
    private long since;
    private boolean peersKnown;
    private Map<String, Endpoint> peers = Map.of();
    private final Map<String, Long> firstAttemptAt = new HashMap<>();
    /** The peers with which a sync has succeeded or failed in this phase. */
    private final Set<Endpoint> finishedPeers = new HashSet<>();

    private long firstSyncAt = NEVER;
    private long nextAttemptAt;

    Phase phase() {
        return phase;
    }

    /** Returns when {@link #phase} last changed. */
    long since() {
        return since;
    }

    void restart(long now) {
        enterPhase(Phase.STARTING, now);
        firstAttemptAt.clear();
        nextAttemptAt = now;
    }

    /** Sets the endpoints of the listed peers, by name. */
    void setPeers(Map<String, Endpoint> addresses, long now) {
        peersKnown = true;
        peers = addresses;
        firstAttemptAt.keySet().retainAll(addresses.keySet());
        nextAttemptAt = now;
    }

    Map<String, Endpoint> peers() {
        return peers;
    }

    /** Returns the peers to contact now. All are contacted repeatedly while this member is starting. */
    Collection<Endpoint> takeDuePeers(long now) {
        if (phase != Phase.STARTING || now < nextAttemptAt) {
            return List.of();
        }
        nextAttemptAt = now + RETRY_INTERVAL;
        peers.keySet().forEach(node -> firstAttemptAt.putIfAbsent(node, now));
        return peers.values();
    }

    /** Returns whether even live members must be contacted, because their status may be stale. */
    boolean needsSuccess() {
        return phase == Phase.STARTING && firstSyncAt == NEVER;
    }

    /** Records that an outbound sync has succeeded or failed, so that there is no need to wait for it. */
    void recordAttemptFinished(Endpoint peer) {
        finishedPeers.add(peer);
    }

    /** Records a successful inbound or outbound sync. */
    void recordSyncSuccess(long now) {
        firstSyncAt = Math.min(firstSyncAt, now);
    }

    /** Records that a node became a member. That is not enough during startup, because it may be second-hand. */
    void recordMemberJoined(long now) {
        if (phase == Phase.ALONE) {
            recordSyncSuccess(now);
        }
    }

    /** Returns when {@link #update} or {@link #takeDuePeers} must next be called. */
    long wakeAt() {
        if (phase != Phase.STARTING) {
            return NEVER;
        }
        long at = peers.isEmpty() ? NEVER : nextAttemptAt;
        return firstSyncAt == NEVER ? at : Math.min(at, firstSyncAt + SETTLE_TIME);
    }

    /**
     * Recomputes the phase.
     *
     * @param isLive tests whether a node is a live member
     * @param anyLive whether any other node is a live member
     * @return whether the phase changed
     */
    boolean update(long now, Predicate<String> isLive, boolean anyLive) {
        Phase next = nextPhase(now, isLive, anyLive);
        if (next == phase) {
            return false;
        }
        enterPhase(next, now);
        return true;
    }

    private Phase nextPhase(long now, Predicate<String> isLive, boolean anyLive) {
        boolean met = firstSyncAt != NEVER && anyLive;
        return switch (phase) {
            case ALONE -> met ? Phase.JOINED : Phase.ALONE;
            case STARTING -> {
                if (met && (now - firstSyncAt >= SETTLE_TIME || isSettled(isLive))) {
                    yield Phase.JOINED;
                }
                yield peersKnown && !met && allPeersTimedOut(now) ? Phase.ALONE : Phase.STARTING;
            }
            case JOINED -> phase;
        };
    }

    private boolean isSettled(Predicate<String> isLive) {
        return peers.entrySet().stream()
                .allMatch(peer -> isLive.test(peer.getKey()) || finishedPeers.contains(peer.getValue()));
    }

    private boolean allPeersTimedOut(long now) {
        return peers.keySet().stream().allMatch(node -> {
            Long asked = firstAttemptAt.get(node);
            return asked != null && now - asked >= JOIN_TIMEOUT;
        });
    }

    private void enterPhase(Phase next, long now) {
        phase = next;
        since = now;
        firstSyncAt = NEVER;
        finishedPeers.clear();
    }
}
