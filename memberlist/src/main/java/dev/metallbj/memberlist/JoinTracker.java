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
 * Whether this member has met others: an exchange with a peer has succeeded. It counts as alone when every peer, asked again and again, has refused or stayed
 * silent for two seconds. Knows no sockets and no clock. For the gossip thread.
 */
final class JoinTracker {
    private static final long ASK_EVERY = Duration.ofMillis(200).toNanos();
    private static final long SILENT_FOR = Duration.ofSeconds(2).toNanos();

    /** After the first success the other exchanges under way get so long: what they say may correct what is known from before. */
    private static final long SETTLE = Duration.ofMillis(300).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private Phase phase = Phase.STARTING;
    private long since;
    private boolean peersKnown;
    private Map<String, Endpoint> peers = Map.of();
    private final Map<String, Long> firstAsked = new HashMap<>();
    /** Those with which an exchange was made since the start, or came to nothing. */
    private final Set<Endpoint> done = new HashSet<>();

    private long metAt = NEVER;
    private long nextAsk;

    Phase phase() {
        return phase;
    }

    /** When {@link #phase} became what it is. */
    long since() {
        return since;
    }

    /** From the beginning. */
    void restart(long now) {
        become(Phase.STARTING, now);
        firstAsked.clear();
        nextAsk = now;
    }

    /**
     * The listed peers, by name.
     *
     * @param addresses where they listen
     */
    void peersAre(Map<String, Endpoint> addresses, long now) {
        peersKnown = true;
        peers = addresses;
        firstAsked.keySet().retainAll(addresses.keySet());
        nextAsk = now;
    }

    Map<String, Endpoint> peers() {
        return peers;
    }

    /** Whom to ask now, all of them again and again until the start is over. */
    Collection<Endpoint> ask(long now) {
        if (phase != Phase.STARTING || now < nextAsk) {
            return List.of();
        }
        nextAsk = now + ASK_EVERY;
        peers.keySet().forEach(node -> firstAsked.putIfAbsent(node, now));
        return peers.values();
    }

    /** Whether somebody is still to be asked although gossip holds it for live: that may be from before. */
    boolean needsSuccess() {
        return phase == Phase.STARTING && metAt == NEVER;
    }

    /** An exchange with this endpoint was made or came to nothing: it need not be waited for. */
    void failedOrDone(Endpoint peer) {
        done.add(peer);
    }

    /** An exchange has succeeded, no matter who began it. */
    void met(long now) {
        metAt = Math.min(metAt, now);
    }

    /** A node became a member. At the start that is not enough: it may be hearsay. */
    void turnedUp(long now) {
        if (phase == Phase.ALONE) {
            met(now);
        }
    }

    /** When {@link #update} may come to another result by time alone, or {@link #ask} has somebody to ask. */
    long wakeAt() {
        if (phase != Phase.STARTING) {
            return NEVER;
        }
        long at = peers.isEmpty() ? NEVER : nextAsk;
        return metAt == NEVER ? at : Math.min(at, metAt + SETTLE);
    }

    /**
     * Looks at it anew.
     *
     * @param isLive whether gossip holds a node for live
     * @param anyLive whether it does so for any other node
     * @return whether the phase changed
     */
    boolean update(long now, Predicate<String> isLive, boolean anyLive) {
        Phase next = next(now, isLive, anyLive);
        if (next == phase) {
            return false;
        }
        become(next, now);
        return true;
    }

    private Phase next(long now, Predicate<String> isLive, boolean anyLive) {
        boolean met = metAt != NEVER && anyLive;
        return switch (phase) {
            case ALONE -> met ? Phase.JOINED : Phase.ALONE;
            case STARTING -> {
                if (met && (now - metAt >= SETTLE || isSettled(isLive))) {
                    yield Phase.JOINED;
                }
                yield peersKnown && !met && wereAllSilent(now) ? Phase.ALONE : Phase.STARTING;
            }
            case JOINED -> phase;
        };
    }

    private boolean isSettled(Predicate<String> isLive) {
        return peers.entrySet().stream().allMatch(peer -> isLive.test(peer.getKey()) || done.contains(peer.getValue()));
    }

    private boolean wereAllSilent(long now) {
        return peers.keySet().stream().allMatch(node -> {
            Long asked = firstAsked.get(node);
            return asked != null && now - asked >= SILENT_FOR;
        });
    }

    private void become(Phase next, long now) {
        phase = next;
        since = now;
        metAt = NEVER;
        done.clear();
    }
}
