package dev.metallbj.controller.leader.state;

import java.util.Optional;

/**
 * The spec of a Lease. Its timestamps come from the holder's clock, so they are only compared for equality. In an
 * invalid Lease, any string can be empty.
 *
 * @param holder the leader's identity, or empty if the Lease is free
 * @param durationSeconds how long other replicas wait after they observe a renewal; invalid unless positive
 * @param acquireTime when the holder acquired the Lease
 * @param renewTime when the holder last renewed it
 * @param transitions how often the holder has changed
 */
public record LeaseRecord(String holder, int durationSeconds, String acquireTime, String renewTime, int transitions) {

    /** The duration that client-go writes into a released Lease. */
    private static final int RELEASED_SECONDS = 1;

    /**
     * Returns the record that acquires or renews the Lease.
     *
     * @param before the current record, or empty if the Lease does not exist
     * @param now the wall-clock timestamp, which must differ in each call
     */
    public static LeaseRecord taken(Optional<LeaseRecord> before, String identity, LeaseSettings settings, String now) {
        int transitions = before.map(LeaseRecord::transitions).orElse(0);
        if (before.filter(record -> record.holder.equals(identity) && !record.acquireTime.isEmpty())
                .isPresent()) {
            return new LeaseRecord(
                    identity, settings.seconds(), before.get().acquireTime, now, Math.max(0, transitions));
        }
        int next = before.isEmpty() ? 0 : Math.max(0, transitions) + (transitions == Integer.MAX_VALUE ? 0 : 1);
        return new LeaseRecord(identity, settings.seconds(), now, now, next);
    }

    /** Returns the record that releases the Lease. */
    public LeaseRecord released(String now) {
        return new LeaseRecord("", RELEASED_SECONDS, now, now, Math.max(0, transitions));
    }
}
