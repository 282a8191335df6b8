package dev.metallbj.memberlist.state;

import dev.metallbj.memberlist.wire.Bytes;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Selects the parameters for monitoring a member. A hashicorp/memberlist member may be throttled and does not expect
 * short timeouts, so it gets at least {@link Parameters#LAN}.
 *
 * @param own the parameters for this node's timers, and for members of this implementation
 * @param isOurs recognizes this implementation's metadata
 * @param allowedSilence returns the time that a member asks for in its metadata
 */
record ParameterSelector(Parameters own, Predicate<Bytes> isOurs, Function<Bytes, Duration> allowedSilence) {
    /**
     * The minimum silence before a suspicion. CPU quotas are granted per 100 ms, so a throttled process repeatedly
     * stops for up to 90 ms and would otherwise be suspected each time. A member that allows less silence gets
     * this only if its kernel responds.
     */
    static final long CPU_QUOTA_PERIOD = Duration.ofMillis(100).toNanos();

    /** A probe takes at most this fraction of the silence that a member allows. */
    private static final int PROBE_SHARE_DIVISOR = 3;

    /** Ignores the metadata of unknown members, because members of this implementation cost more probes. */
    boolean isOurs(Node node) {
        return !node.isUnknown() && isOurs.test(node.meta());
    }

    Parameters of(Node node) {
        boolean isFast = own.probeInterval().compareTo(Parameters.LAN.probeInterval()) < 0;
        return isFast && !isOurs(node) ? Parameters.LAN : own;
    }

    /** Returns how long a scheduled probe of the member waits for an ack, in nanoseconds. */
    long probeDuration(Node node) {
        long allowed = allowedNanos(node);
        long minimum = allowed == 0 ? CPU_QUOTA_PERIOD : Math.min(CPU_QUOTA_PERIOD, allowed / PROBE_SHARE_DIVISOR);
        return Math.max(of(node).probeInterval().toNanos(), minimum);
    }

    /**
     * Returns how much of a failed probe counts towards the suspicion, in nanoseconds: the time by which it exceeded the
     * probe interval. The last recheck keeps at least half of its timeout.
     */
    long probeExcess(Node node) {
        Parameters parameters = of(node);
        return Math.min(
                probeDuration(node) - parameters.probeInterval().toNanos(),
                parameters.probeTimeout().toNanos() / 2);
    }

    /**
     * Returns the shortest suspicion that the member has asked for, in nanoseconds. A probe has failed before it, which
     * on average began half an interval after the failure.
     */
    long requestedSuspicion(Node node) {
        return allowedNanos(node) - probeDuration(node) - own.probeInterval().toNanos() / 2;
    }

    private long allowedNanos(Node node) {
        return isOurs(node) ? node.allowedSilence(allowedSilence).toNanos() : 0;
    }
}
