package dev.metallbj.memberlist.state;

import java.time.Duration;

/** Scales the protocol's limits and timeouts with the number of known nodes. */
final class GroupScaling {
    /** The largest group for which the push/pull interval is not scaled. */
    private static final int PUSH_PULL_SCALE_THRESHOLD = 32;

    private GroupScaling() {}

    /** Returns how many times a broadcast is sent. */
    static int retransmitLimit(int retransmitMult, int nodes) {
        return retransmitMult * (int) Math.ceil(Math.log10(nodes + 1));
    }

    /**
     * Returns the minimum suspicion timeout in nanoseconds. The scale is truncated to three decimals, as in
     * hashicorp/memberlist.
     */
    static long suspicionTimeout(int suspicionMult, int nodes, Duration probeInterval) {
        double scale = Math.max(1, Math.log10(Math.max(1, nodes)));
        return suspicionMult * (long) (scale * 1000) * probeInterval.toNanos() / 1000;
    }

    /** Returns the push/pull interval in nanoseconds. */
    static long pushPullInterval(Duration interval, int nodes) {
        if (nodes <= PUSH_PULL_SCALE_THRESHOLD) {
            return interval.toNanos();
        }
        int multiplier = (int) Math.ceil(log2(nodes) - log2(PUSH_PULL_SCALE_THRESHOLD)) + 1;
        return multiplier * interval.toNanos();
    }

    private static double log2(int value) {
        return Math.log(value) / Math.log(2);
    }
}
