package dev.metallbj.speaker.layer2.standin;

import dev.metallbj.speaker.membership.GossipHealth;
import dev.metallbj.speaker.membership.GroupSnapshot.Peer;
import dev.metallbj.speaker.membership.StallTracker;
import java.time.Duration;
import java.util.Optional;

/**
 * Tracks the evidence that one absent speaker is coming back (behaviour 6.9). A kernel also responds after all
 * containers and the kubelet were killed, when the node no longer forwards traffic. The evidence is one of these:
 *
 * <ul>
 *   <li>The speaker's port accepts connections, so its process is only paused.
 *   <li>A restart was reported, and the kubelet still renews its Lease. The Pod's status alone cannot show that,
 *       because it does not change during an image pull, a restart backoff or a slow start.
 * </ul>
 *
 * <p>The timeout grows by the time that this speaker needs to see more evidence: its own delay, and the latency of a
 * request for the Lease. With a CPU limit, each can be seconds. Times are monotonic nanoseconds.
 */
final class ReturnEvidence {
    /** A kubelet reports a crash within about 2 s. MetalLB would move the IPs after 5 s or more. */
    private static final long TIMEOUT = Duration.ofSeconds(4).toNanos();

    /** Assumed until the first response, which may need a TLS handshake. */
    private static final long INITIAL_LATENCY = Duration.ofSeconds(6).toNanos();

    /** Limits the excluded delay, because a speaker with a CPU limit may always be late. */
    private static final long MAX_OWN_DELAY = Duration.ofSeconds(10).toNanos();

    /** The kubelet may report a crash before the time at which gossip presumes that the speaker was last heard. */
    private static final long EARLY_REPORT_TOLERANCE = Duration.ofSeconds(1).toNanos();

    private static final long LEASE_POLL_INTERVAL = Duration.ofSeconds(1).toNanos();

    private final StallTracker stalls;
    private final long missedAt;
    private long seenAt;
    private boolean isRestarting;
    private long latency;
    private long nextLeaseRequest = Long.MIN_VALUE;
    private Optional<NodeLease.Renewal> renewal = Optional.empty();
    private long renewedAt;

    /** @param missedAt when the speaker was first missed, which starts the timeout */
    ReturnEvidence(GossipHealth gossip, long missedAt) {
        this.stalls = new StallTracker(gossip);
        this.missedAt = missedAt;
        this.seenAt = missedAt;
        this.renewedAt = missedAt;
        stalls.start();
    }

    /** Records new evidence. */
    void record(long now) {
        seenAt = now;
        stalls.start();
    }

    /**
     * Applies the current state of gossip and the API.
     *
     * @param isStandingIn whether this speaker stands in for the node. The others do not read the Lease
     */
    void follow(String node, Peer peer, KubeletView kubelets, boolean isStandingIn, long now) {
        long changedAt = kubelets.speakerChangedAt(node);
        isRestarting = peer.isReplaced() || changedAt > peer.heardAt() - EARLY_REPORT_TOLERANCE;
        Optional<NodeLease> lease = kubelets.lease(node).filter(latest -> latest.readAt() > missedAt);
        latency = isRestarting ? lease.map(NodeLease::latency).orElse(INITIAL_LATENCY) : 0;
        if (isRestarting && !isStandingIn) {
            record(now);
        } else if (isRestarting) {
            seenAt = Math.max(seenAt, changedAt);
            lease.ifPresent(latest -> follow(latest, now));
        }
    }

    /** A renewal counts for one interval, as far as the API server has responded. Without a Lease, each response counts. */
    private void follow(NodeLease lease, long now) {
        if (!lease.renewal().equals(renewal) || (renewal.isEmpty() && lease.readAt() > renewedAt)) {
            renewal = lease.renewal();
            renewedAt = now;
            record(now);
        }
        long interval = renewal.map(last -> last.interval().toNanos()).orElse(0L);
        // The kubelet may have renewed the Lease just after the previous poll.
        long nextRenewal = renewedAt - LEASE_POLL_INTERVAL + interval;
        seenAt = Math.max(seenAt, Math.min(lease.readAt(), nextRenewal));
    }

    /** Returns whether to request the Lease now. */
    boolean takeLeaseRequest(long now) {
        boolean isDue = isRestarting && now >= nextLeaseRequest;
        if (isDue) {
            nextLeaseRequest = now + LEASE_POLL_INTERVAL;
        }
        return isDue;
    }

    /** Returns the time of the latest evidence. */
    long seenAt() {
        return seenAt;
    }

    /** Returns whether the latest evidence is too old. */
    boolean hasExpired(long now) {
        // A node that never showed any evidence may have lost its data path, which must not wait for this speaker.
        long ownDelay = seenAt > missedAt ? Math.min(stalls.delay(), MAX_OWN_DELAY) : 0;
        return now - seenAt >= TIMEOUT + latency + ownDelay;
    }
}
