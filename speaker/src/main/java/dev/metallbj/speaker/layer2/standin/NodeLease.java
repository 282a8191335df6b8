package dev.metallbj.speaker.layer2.standin;

import java.time.Duration;
import java.util.Optional;

/**
 * The API server's response to a request for a node's Lease, which the kubelet renews while it runs. Immutable.
 *
 * @param readAt when the response arrived, in monotonic nanoseconds
 * @param latency how long the request took, in nanoseconds
 * @param renewal empty if the Lease does not exist, or this speaker may not read it
 */
public record NodeLease(long readAt, long latency, Optional<Renewal> renewal) {
    /**
     * The kubelet's latest renewal.
     *
     * @param time by the node's clock, so it is only compared for equality
     * @param interval the time between two renewals
     */
    public record Renewal(String time, Duration interval) {}
}
