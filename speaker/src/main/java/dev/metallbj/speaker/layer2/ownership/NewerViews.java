package dev.metallbj.speaker.layer2.ownership;

import dev.metallbj.speaker.layer2.probe.Prober;
import dev.metallbj.speaker.membership.GroupSnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;

/**
 * Finds the speakers that gossip an API revision which this one does not reach. They may have withdrawn IPs for reasons
 * that this speaker cannot see (behaviour 7.8).
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
final class NewerViews {
    /** A working watch lags by less than this. */
    private static final long NORMAL_LAG = Duration.ofSeconds(1).toNanos();

    private record Pending(String node, long revision, long dueAt) {}

    private final Queue<Pending> pending = new ArrayDeque<>();

    /** Records the revisions that have changed between two snapshots. */
    void follow(GroupSnapshot before, GroupSnapshot after, long ownRevision, long now) {
        for (String node : after.live()) {
            long revision = after.takeovers(node).viewRevision();
            if (revision > ownRevision && revision != before.takeovers(node).viewRevision()) {
                pending.add(new Pending(node, revision, now + NORMAL_LAG));
            }
        }
    }

    /** Returns the nodes whose revision this speaker has not reached in time, once for each revision. */
    Set<String> conclude(long ownRevision, long now) {
        Set<String> nodes = new HashSet<>();
        while (nextDue() <= now) {
            Pending oldest = pending.remove();
            if (oldest.revision > ownRevision) {
                nodes.add(oldest.node);
            }
        }
        return nodes;
    }

    /** Returns when {@link #conclude} has work next. */
    long nextDue() {
        return pending.isEmpty() ? Prober.NEVER : pending.element().dueAt;
    }
}
