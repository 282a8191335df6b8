package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects Services whose IPs another controller keeps changing back, such as a second installation with the same class.
 * The two would revert each other's writes as fast as the API server allows. After {@value #REVERT_THRESHOLD} such
 * changes within {@link #WINDOW}, the Service is paused for {@link #PAUSE} at a time while the conflict lasts.
 *
 * <p>Used on the reconciler thread. Times are monotonic nanoseconds.
 */
public final class WriteConflictDetector {
    /** The number of reverts that indicates a conflict. A person would not restore the same IP this often. */
    public static final int REVERT_THRESHOLD = 5;

    public static final Duration WINDOW = Duration.ofSeconds(60);

    public static final Duration PAUSE = Duration.ofSeconds(30);

    /** An entry takes about 50 bytes. Further Services are not tracked. */
    private static final int MAX_TRACKED_SERVICES = 10_000;

    /**
     * Our last write to a Service.
     *
     * @param uid the hash of its UID, because a recreated Service lacks an IP without any conflict
     * @param ingress the hash of the IPs, which saves memory; a rare collision is harmless
     */
    private record LastWrite(int uid, int ingress) {

        static LastWrite of(StatusChange change) {
            return new LastWrite(
                    change.uid().hashCode(), change.write().ingress().hashCode());
        }

        boolean isOf(StatusChange change) {
            return uid == change.uid().hashCode();
        }

        boolean isChangedByOthers(StatusChange change) {
            return change.before().hashCode() != ingress;
        }
    }

    /** The state of a Service whose IPs another client has changed at least once. */
    private static final class Conflict {
        /** The IPs that the other controller wrote last. */
        private List<String> otherIps = List.of();

        private int reverts;
        private long firstRevert;
        private long pausedUntil;
        private boolean retryScheduled;
        private boolean reported;
    }

    private final Map<ServiceKey, LastWrite> written = new HashMap<>();
    private final Map<ServiceKey, Conflict> conflicts = new HashMap<>();

    /** Records our write. Returns true once, when the Service is first found to be in conflict. */
    public boolean written(StatusChange change, long now) {
        ServiceKey service = change.service();
        LastWrite before = written.get(service);
        if (before != null || written.size() < MAX_TRACKED_SERVICES) {
            written.put(service, LastWrite.of(change));
        }
        if (before == null || !before.isOf(change)) {
            conflicts.remove(service);
            return false;
        }
        if (!before.isChangedByOthers(change)) {
            return false;
        }
        Conflict conflict = conflicts.computeIfAbsent(service, _ -> new Conflict());
        count(conflict, change.before(), now);
        if (conflict.reverts < REVERT_THRESHOLD) {
            return false;
        }
        conflict.pausedUntil = now + PAUSE.toNanos();
        boolean first = !conflict.reported;
        conflict.reported = true;
        return first;
    }

    /** Counts only reverts to the same IPs. Values that differ each time come from a person, not from a controller. */
    private static void count(Conflict conflict, List<String> otherIps, long now) {
        if (conflict.reverts == 0
                || !conflict.otherIps.equals(otherIps)
                || now - conflict.firstRevert > WINDOW.toNanos()) {
            conflict.reverts = 0;
            conflict.firstRevert = now;
            conflict.otherIps = otherIps;
        }
        conflict.reverts++;
    }

    /** Returns whether the Service is paused. */
    public boolean isPaused(ServiceKey service, long now) {
        Conflict conflict = conflicts.get(service);
        return conflict != null && conflict.reverts >= REVERT_THRESHOLD && now - conflict.pausedUntil < 0;
    }

    /** Returns when to reconcile a Service that {@link #isPaused}; empty if that is already scheduled. */
    public Optional<Duration> scheduleRetry(ServiceKey service, long now) {
        Conflict conflict = conflicts.get(service);
        if (conflict == null || conflict.retryScheduled) {
            return Optional.empty();
        }
        conflict.retryScheduled = true;
        return Optional.of(Duration.ofNanos(conflict.pausedUntil - now));
    }

    /** Records that the reconciliation scheduled through {@link #scheduleRetry} has run. */
    public void retryStarted(ServiceKey service) {
        Conflict conflict = conflicts.get(service);
        if (conflict != null) {
            conflict.retryScheduled = false;
        }
    }

    /** Forgets a Service that was deleted or is no longer managed by this controller. */
    public void forget(ServiceKey service) {
        written.remove(service);
        conflicts.remove(service);
    }
}
