package dev.metallbj.controller.leader.state;

import java.time.Duration;

/**
 * The timing of leader election. Larger differences between the values tolerate longer delays, and smaller values
 * replace a failed leader sooner.
 *
 * @param duration how long a standby waits after the last renewal, at most {@link #MAX_DURATION}
 * @param renewDeadline how long after a renewal the leader may write, by its own clock
 * @param retryPeriod the interval between renewals, and between a standby's reads of the Lease
 */
public record LeaseSettings(Duration duration, Duration renewDeadline, Duration retryPeriod) {

    /** Keeps a mistyped duration from blocking all replicas for days. */
    public static final Duration MAX_DURATION = Duration.ofHours(1);

    /** A busy machine cannot keep to smaller differences. */
    private static final Duration MIN_DIFFERENCE = Duration.ofMillis(100);

    /** The defaults of the Kubernetes control plane components. */
    public static final LeaseSettings DEFAULT =
            new LeaseSettings(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

    /** Throws {@link IllegalArgumentException} unless the values {@link #fit}. */
    public LeaseSettings {
        if (!fit(duration, renewDeadline, retryPeriod)) {
            throw new IllegalArgumentException(
                    duration + " > " + renewDeadline + " > " + retryPeriod + " does not hold");
        }
    }

    /** Returns whether each value exceeds the next, and the last exceeds zero, by at least 100 ms. */
    public static boolean fit(Duration duration, Duration renewDeadline, Duration retryPeriod) {
        return isApart(MAX_DURATION.plus(MIN_DIFFERENCE), duration)
                && isApart(duration, renewDeadline)
                && isApart(renewDeadline, retryPeriod)
                && isApart(retryPeriod, Duration.ZERO);
    }

    private static boolean isApart(Duration more, Duration less) {
        return more.minus(less).compareTo(MIN_DIFFERENCE) >= 0;
    }

    /**
     * Returns the timeout of Lease requests, as in client-go. Admission webhooks may delay every renewal for this long:
     * a permit counts from the start of one renewal, and the next one must also end within it.
     */
    public Duration requestLimit() {
        return renewDeadline.dividedBy(2);
    }

    /** Returns {@code leaseDurationSeconds}: the duration, rounded up. */
    int seconds() {
        return (int) duration.plusSeconds(1).minusNanos(1).toSeconds();
    }
}
