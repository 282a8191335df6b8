package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks whether the published view may predate a pause of this process. The view is confirmed when a push/pull sync
 * with a previously live member succeeds, or when none responds in time. Does no I/O. Used by the gossip thread.
 */
final class ViewConfirmation {
    private static final long TIMEOUT = Duration.ofMillis(300).toNanos();

    private final Set<Endpoint> pending = new HashSet<>();
    private long requestedAt;
    private long deadline = Long.MAX_VALUE;
    private long confirmedAt;

    /** Returns when the view was last confirmed. Initially 0, because nothing predates the start. */
    long confirmedAt() {
        return confirmedAt;
    }

    /** Returns whether a confirmation since the given time has completed or is in progress. */
    boolean covers(long since) {
        return confirmedAt >= since || deadline != Long.MAX_VALUE && requestedAt >= since;
    }

    /**
     * Starts a confirmation.
     *
     * @param members the previously live members with which the caller starts push/pull syncs
     */
    void begin(Collection<Endpoint> members, long now) {
        pending.clear();
        pending.addAll(members);
        requestedAt = now;
        deadline = now + TIMEOUT;
        completeIfNonePending(now);
    }

    /** Records the result of a push/pull sync. */
    void recordSyncResult(Endpoint member, boolean success, long startedAt, long now) {
        if (deadline == Long.MAX_VALUE || startedAt < requestedAt || !pending.remove(member)) {
            return;
        }
        if (success) {
            complete(now);
        } else {
            completeIfNonePending(now);
        }
    }

    void expire(long now) {
        if (now >= deadline) {
            complete(now);
        }
    }

    long wakeAt() {
        return deadline;
    }

    private void completeIfNonePending(long now) {
        if (pending.isEmpty()) {
            complete(now);
        }
    }

    private void complete(long now) {
        pending.clear();
        deadline = Long.MAX_VALUE;
        confirmedAt = now;
    }
}
