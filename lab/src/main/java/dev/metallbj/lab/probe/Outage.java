package dev.metallbj.lab.probe;

import java.time.Duration;

/**
 * A period in which probes got no reply. Times are from {@link System#nanoTime}.
 *
 * @param lastAnswered the send time of the last successful probe before it, or of the very first probe
 * @param firstAnswered the send time of the first successful probe after it, or of the very last probe
 * @param lost the number of lost probes, at least 1
 * @param largestGap the longest time in which no probe was sent; if this is most of the outage, the client stalled and
 *     the measurement is meaningless
 * @param over whether a later probe succeeded
 */
public record Outage(long lastAnswered, long firstAnswered, int lost, Duration largestGap, boolean over) {
    /** Returns the time between the successful probes before and after the outage. */
    public Duration duration() {
        return Duration.ofNanos(firstAnswered - lastAnswered);
    }

    @Override
    public String toString() {
        return duration().toMillis() + " ms, " + lost + " probes lost, largest client-side gap " + largestGap.toMillis()
                + " ms" + (over ? "" : ", ongoing");
    }
}
