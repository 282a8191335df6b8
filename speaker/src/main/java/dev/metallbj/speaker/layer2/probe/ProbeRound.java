package dev.metallbj.speaker.layer2.probe;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A series of probes that ends in silence unless it is started again. It counts the probes that were sent, so a rate
 * limit or a pause of this process makes it longer instead of less reliable. Times are monotonic nanoseconds.
 */
public final class ProbeRound {
    private static final long LATE_THRESHOLD = Duration.ofMillis(15).toNanos();
    private static final long LATE_GRACE_PERIOD = Duration.ofMillis(10).toNanos();

    /**
     * The shape of a round.
     *
     * @param intervalMillis the time between two probes, and the timeout of the last one
     */
    public record Pace(int probes, int intervalMillis) {
        /** Returns a round whose first probe is due at the given time. */
        public ProbeRound startAt(long time) {
            return new ProbeRound(this, time);
        }
    }

    private final Pace pace;
    private int sent;
    private long dueAt;
    private boolean isExtended;

    private ProbeRound(Pace pace, long dueAt) {
        this.pace = pace;
        this.dueAt = dueAt;
    }

    public int probesSent() {
        return sent;
    }

    /**
     * Returns whether to send a probe now, and if so, counts it.
     *
     * @param budget takes a frame from the rate limit; called only if a probe is due
     */
    public boolean takeProbe(long now, BooleanSupplier budget) {
        if (sent == pace.probes || now < dueAt) {
            return false;
        }
        if (!budget.getAsBoolean()) {
            dueAt = now + FrameBudget.RETRY_INTERVAL;
            return false;
        }
        sent++;
        restartTimeout(now);
        return true;
    }

    /** Counts the timeout of the latest probe from now, for example because it has not left this process yet. */
    public void restartTimeout(long now) {
        dueAt = now + Duration.ofMillis(pace.intervalMillis).toNanos();
    }

    /** Returns whether the last probe has timed out. */
    public boolean isOver(long now) {
        if (sent == pace.probes && !isExtended && now - dueAt > LATE_THRESHOLD) {
            // This thread had no CPU, so the other threads may not have read a waiting response either.
            isExtended = true;
            dueAt = now + LATE_GRACE_PERIOD;
        }
        return sent == pace.probes && now >= dueAt;
    }

    /** Returns when the next probe is due, or when the last one times out. */
    public long nextDue() {
        return dueAt;
    }
}
