package dev.metallbj.controller.leader.state;

import dev.metallbj.runtime.kubernetes.ResourceVersions;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Decides whether this replica is the leader and which request it sends next. All times are nanoseconds of one
 * monotonic clock.
 *
 * <p>Two replicas never hold a write permit at the same time. The leader's permit lasts for the renew deadline, counted
 * from when it sent its last renewal. Another replica observes that renewal later and then waits for the whole Lease
 * duration, which is longer than the deadline. Its write is conditional on the observed resourceVersion, so it fails if
 * the leader has renewed again.
 */
public final class LeaseMachine {

    /** One immediate read usually resolves a conflict. After this many in a row, retries are rate-limited. */
    private static final int MAX_IMMEDIATE_RETRIES = 3;

    private final String identity;
    private final LeaseSettings settings;

    private Optional<ObservedLease> lease = Optional.empty();
    // The latest known resourceVersion, which may be that of the Lease's deletion.
    private String version = "";
    // If false, the Lease must be read before it is written.
    private boolean upToDate;
    private long observedAt;
    // The last record of another holder, and when it expires. Both are kept when the Lease is deleted, because its
    // holder may still be writing.
    private Optional<LeaseRecord> foreignRecord = Optional.empty();
    private OptionalLong blockedUntil = OptionalLong.empty();
    private long blockedSince;

    private boolean requestInFlight;
    private long requestStartedAt;
    private boolean noticedSinceStart;
    private long nextRequestAt;
    private int conflicts;

    private boolean leading;
    private int term;
    private long renewed;
    private boolean steppedDown;

    /**
     * Creates a state machine whose first step is a read.
     *
     * @param identity this replica's name; after a restart, the same identity reacquires its Lease immediately
     */
    public LeaseMachine(String identity, LeaseSettings settings, long now) {
        this.identity = identity;
        this.settings = settings;
        this.observedAt = now;
        this.nextRequestAt = now;
    }

    /** Returns the next step. After a request, it returns only waits until the request's result is reported. */
    public Step next(long now) {
        expire(now);
        if (steppedDown || requestInFlight) {
            return pause(now, Long.MAX_VALUE);
        }
        boolean mayTake = leading || blockedUntil.isEmpty() || reached(blockedUntil.getAsLong(), now);
        long due = upToDate && !mayTake
                ? Math.min(observedAt + settings.retryPeriod().toNanos() - now, blockedUntil.getAsLong() - now)
                : 0;
        due = Math.max(due, nextRequestAt - now);
        if (due > 0) {
            return pause(now, due);
        }
        requestInFlight = true;
        requestStartedAt = now;
        noticedSinceStart = false;
        return upToDate && mayTake ? new Step.Write(lease) : new Step.Read();
    }

    /** Returns whether this replica was the leader at the most recent time passed to this object. */
    public boolean leads() {
        return leading;
    }

    /** Returns the leader's term number, starting at 1. A renewal after the deadline starts a new term. */
    public int term() {
        return term;
    }

    public boolean isRequestInFlight() {
        return requestInFlight;
    }

    /** Returns when the leader sent its last successful renewal. */
    public long renewed() {
        return renewed;
    }

    /** Returns whether the Lease existed when it was last observed. */
    public boolean leaseExists() {
        return lease.isPresent();
    }

    /** Returns whether this or another replica has held the Lease since this state machine was created. */
    public boolean hasSeenHolder() {
        return term > 0 || foreignRecord.isPresent();
    }

    /** Returns the last observed holder, if that is another replica. */
    public Optional<String> otherHolder() {
        return lease.map(seen -> seen.record().holder())
                .filter(holder -> !holder.isEmpty() && !holder.equals(identity));
    }

    /** Returns whether another holder has missed two renewals, and this replica only waits for its Lease to expire. */
    public boolean awaitsExpiry(long now) {
        return blockedUntil.isPresent()
                && reached(blockedSince + 2 * settings.retryPeriod().toNanos(), now)
                && !reached(blockedUntil.getAsLong(), now);
    }

    /** Returns the last observed {@link ObservedLease#lastWrite}. */
    public Optional<String> lastWrite() {
        return lease.flatMap(ObservedLease::lastWrite);
    }

    /** Handles the response to a read. */
    public void read(Optional<ObservedLease> response, long now) {
        requestInFlight = false;
        if (!noticedSinceStart) { // Otherwise, the watch event may be newer than this response.
            version = response.map(ObservedLease::resourceVersion).orElse(version);
            observe(response, now);
        }
        if (conflicts <= MAX_IMMEDIATE_RETRIES) {
            nextRequestAt = now;
        }
        expire(now);
    }

    /** Handles a successful write. This replica is then the leader, unless the response came too late. */
    public void written(ObservedLease response, long now) {
        requestInFlight = false;
        expire(now);
        nextRequestAt = requestStartedAt + settings.retryPeriod().toNanos();
        if (noticedSinceStart
                && (!areComparable(version, response.resourceVersion())
                        || ResourceVersions.isNewer(version, response.resourceVersion()))) {
            upToDate = false; // The Lease has changed since, or the versions cannot be compared.
            return;
        }
        conflicts = 0;
        version = response.resourceVersion();
        observe(Optional.of(response), now);
        renewed = requestStartedAt;
        if (!leading && !steppedDown) {
            leading = true;
            term++;
        }
        expire(now);
    }

    /** Handles a write that failed because the Lease was changed or created (409), or deleted (404). */
    public void conflict(long now) {
        requestInFlight = false;
        upToDate = noticedSinceStart;
        conflicts++;
        nextRequestAt = conflicts <= MAX_IMMEDIATE_RETRIES
                ? now
                : requestStartedAt + settings.retryPeriod().toNanos();
        expire(now);
    }

    /** Handles any other failure. The next request reveals whether the failed one took effect. */
    public void failed(long now) {
        requestInFlight = false;
        nextRequestAt = requestStartedAt + settings.retryPeriod().toNanos();
        expire(now);
    }

    /** Handles a watch event for the Lease. Stale events are ignored. */
    public void noticed(ObservedLease update, long now) {
        if (acceptVersion(update.resourceVersion())) {
            observe(Optional.of(update), now);
        }
    }

    /** Handles a watch event for the deletion of the Lease, given the deletion's resourceVersion. */
    public void vanished(String resourceVersion, long now) {
        if (acceptVersion(resourceVersion)) {
            observe(Optional.empty(), now);
            nextRequestAt = leading ? now : nextRequestAt;
        }
    }

    /** Steps down permanently. No further requests are sent. */
    public void stepDown() {
        leading = false;
        steppedDown = true;
    }

    /** Returns the Lease if this replica held it when it was last observed. */
    public Optional<ObservedLease> ours() {
        return lease.filter(seen -> seen.record().holder().equals(identity));
    }

    private static boolean areComparable(String resourceVersion, String other) {
        return ResourceVersions.number(resourceVersion) > 0 && ResourceVersions.number(other) > 0;
    }

    private boolean acceptVersion(String resourceVersion) {
        if (!version.isEmpty() && !ResourceVersions.isNewer(resourceVersion, version)) {
            upToDate &= areComparable(resourceVersion, version);
            return false;
        }
        version = resourceVersion;
        noticedSinceStart = true;
        return true;
    }

    private void observe(Optional<ObservedLease> seen, long now) {
        boolean disappeared = lease.isPresent() && seen.isEmpty();
        lease = seen;
        upToDate = true;
        observedAt = now;
        if (seen.isEmpty()) {
            if (disappeared && !leading) {
                // Deleting a Lease does not stop its holder, which may be a replica that was never observed.
                block(settings.duration(), now);
            }
            return;
        }
        LeaseRecord record = seen.get().record();
        if (record.holder().equals(identity)) {
            blockedUntil = OptionalLong.empty();
            return;
        }
        leading = false;
        if (record.holder().isEmpty()) {
            blockedUntil = OptionalLong.empty();
        } else if (!foreignRecord.equals(Optional.of(record)) || blockedUntil.isEmpty()) {
            block(duration(record), now);
        }
        foreignRecord = Optional.of(record);
    }

    private void block(Duration duration, long now) {
        blockedSince = now;
        blockedUntil = OptionalLong.of(now + duration.toNanos());
    }

    private Duration duration(LeaseRecord record) {
        if (record.durationSeconds() <= 0) {
            return settings.duration();
        }
        Duration written = Duration.ofSeconds(record.durationSeconds());
        return written.compareTo(LeaseSettings.MAX_DURATION) < 0 ? written : LeaseSettings.MAX_DURATION;
    }

    private void expire(long now) {
        if (leading && now - renewed >= settings.renewDeadline().toNanos()) {
            leading = false;
        }
    }

    private Step pause(long now, long nanos) {
        long untilDeadline = leading ? renewed + settings.renewDeadline().toNanos() - now : Long.MAX_VALUE;
        return new Step.Wait(Math.min(nanos, untilDeadline));
    }

    private static boolean reached(long time, long now) {
        return now - time >= 0;
    }
}
