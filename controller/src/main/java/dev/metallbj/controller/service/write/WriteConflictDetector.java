package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Detects Services whose IPs another controller keeps changing back, such as a second installation with the same class.
 * The two would revert each other's writes as fast as the API server allows. After {@value #SIGNS} such changes within
 * {@link #WINDOW}, the Service is paused for {@link #PAUSE} at a time while the conflict lasts.
 *
 * <p>Used on the reconciler thread. Times are monotonic nanoseconds.
 */
public final class WriteConflictDetector {
    /** A person would not restore the same IP this often. */
    public static final int SIGNS = 5;

    public static final Duration WINDOW = Duration.ofSeconds(60);

    public static final Duration PAUSE = Duration.ofSeconds(30);

    /** An entry takes about 50 bytes. Further Services are not tracked. */
    private static final int REMEMBERED = 10_000;

    /**
     * Our last write to a Service.
     *
     * @param uid the hash of its UID, because a recreated Service lacks an IP without any conflict
     * @param ingress the hash of the IPs, which saves memory; a rare collision is harmless
     */
    private record Ours(int uid, int ingress) {

        static Ours of(StatusChange change) {
            return new Ours(change.uid().hashCode(), change.write().ingress().hashCode());
        }

        boolean isOf(StatusChange change) {
            return uid == change.uid().hashCode();
        }

        boolean isChangedByOthers(StatusChange change) {
            return change.before().hashCode() != ingress;
        }
    }

    /** A Service whose addresses others have changed at least once. */
    private static final class Contest {
        /** The IPs that the other controller wrote last. */
        private List<String> theirs = List.of();

        private int signs;
        private long firstSign;
        private long pausedUntil;
        private boolean waits;
        private boolean told;
    }

    private final Map<ServiceKey, Ours> written = new HashMap<>();
    private final Map<ServiceKey, Contest> contests = new HashMap<>();

    /** Records our write. Returns true once, when the Service is first found to be in conflict. */
    public boolean written(StatusChange change, long now) {
        ServiceKey service = change.service();
        Ours before = written.get(service);
        if (before != null || written.size() < REMEMBERED) {
            written.put(service, Ours.of(change));
        }
        if (before == null || !before.isOf(change)) {
            contests.remove(service);
            return false;
        }
        if (!before.isChangedByOthers(change)) {
            return false;
        }
        Contest contest = contests.computeIfAbsent(service, _ -> new Contest());
        count(contest, change.before(), now);
        if (contest.signs < SIGNS) {
            return false;
        }
        contest.pausedUntil = now + PAUSE.toNanos();
        boolean first = !contest.told;
        contest.told = true;
        return first;
    }

    /** A controller insists on one IP. Values that differ each time come from a person. */
    private static void count(Contest contest, List<String> theirs, long now) {
        if (contest.signs == 0 || !contest.theirs.equals(theirs) || now - contest.firstSign > WINDOW.toNanos()) {
            contest.signs = 0;
            contest.firstSign = now;
            contest.theirs = theirs;
        }
        contest.signs++;
    }

    /** Returns whether the Service is paused. */
    public boolean isPaused(ServiceKey service, long now) {
        Contest contest = contests.get(service);
        return contest != null && contest.signs >= SIGNS && now - contest.pausedUntil < 0;
    }

    /** Returns when to reconcile a Service that {@link #isPaused}; empty if that is already scheduled. */
    public Optional<Duration> comeBack(ServiceKey service, long now) {
        Contest contest = contests.get(service);
        if (contest == null || contest.waits) {
            return Optional.empty();
        }
        contest.waits = true;
        return Optional.of(Duration.ofNanos(contest.pausedUntil - now));
    }

    /** That time has come. */
    public void cameBack(ServiceKey service) {
        Contest contest = contests.get(service);
        if (contest != null) {
            contest.waits = false;
        }
    }

    /** The Service is gone, or no longer ours. */
    public void forget(ServiceKey service) {
        written.remove(service);
        contests.remove(service);
    }
}
