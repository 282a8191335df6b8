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
 * <p>A speaker with a CPU limit may need seconds to read the Lease. A reported restart therefore does not expire before
 * the first request has ended, and its timeout excludes this speaker's own delay. Times are monotonic nanoseconds.
 */
final class ReturnEvidence {
    /** A kubelet reports a crash within about 2 s. MetalLB would move the IPs after 5 s or more. */
    private static final long TIMEOUT = Duration.ofSeconds(4).toNanos();

    /** Limits the excluded delay, because a speaker with a CPU limit may always be late. */
    private static final long MAX_OWN_DELAY = Duration.ofSeconds(10).toNanos();

    /** The kubelet may report a crash before the time at which gossip presumes that the speaker was last heard. */
    private static final long EARLY_REPORT_TOLERANCE = Duration.ofSeconds(1).toNanos();

    private static final long LEASE_POLL_INTERVAL = Duration.ofSeconds(1).toNanos();

    private static final long NEVER = Long.MAX_VALUE;

    private final StallTracker stalls;
    private long seenAt;
    private boolean isRestarting;
    private boolean awaitsLease;
    private long firstLeaseRequest = NEVER;
    private long nextLeaseRequest = Long.MIN_VALUE;
    private Optional<NodeLease.Renewal> renewal = Optional.empty();
    private long renewedAt;

    /** @param missedAt when the speaker was first missed, which starts the timeout */
    ReturnEvidence(GossipHealth gossip, long missedAt) {
        this.stalls = new StallTracker(gossip);
        this.seenAt = missedAt;
        stalls.start();
    }

    /** Records evidence from the given time. */
    void record(long time) {
        if (time > seenAt) {
            seenAt = time;
            stalls.start();
        }
    }

    /**
     * Applies the current state of gossip and the API.
     *
     * @param isStandingIn whether this speaker stands in for the node. The others do not read the Lease
     */
    void follow(String node, Peer peer, KubeletView kubelets, boolean isStandingIn, long now) {
        long changedAt = kubelets.speakerChangedAt(node);
        isRestarting = peer.isReplaced() || changedAt > peer.heardAt() - EARLY_REPORT_TOLERANCE;
        firstLeaseRequest = isStandingIn ? firstLeaseRequest : NEVER;
        // Read before the Lease, so that the response of a request that has ended is not missed.
        awaitsLease = isRestarting && kubelets.leaseRequestEndedAt(node) < firstLeaseRequest;
        if (isRestarting && !isStandingIn) {
            record(now);
        } else if (isRestarting) {
            record(changedAt);
            kubelets.lease(node).ifPresent(lease -> follow(lease, now));
        }
    }

    private void follow(NodeLease lease, long now) {
        if (!lease.renewal().equals(renewal)) {
            renewal = lease.renewal();
            renewedAt = lease.readAt();
        }
        boolean isStale = renewal.filter(
                        last -> lease.readAt() - renewedAt > last.interval().toNanos())
                .isPresent();
        if (!isStale && lease.readAt() > seenAt) {
            // This speaker may have been stalled since the response arrived.
            record(Math.min(now, lease.readAt() + stalls.delay()));
        }
    }

    /** Returns whether to request the Lease now. */
    boolean takeLeaseRequest(long now) {
        boolean isDue = isRestarting && now >= nextLeaseRequest;
        if (isDue) {
            firstLeaseRequest = Math.min(firstLeaseRequest, now);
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
        long ownDelay = isRestarting ? Math.min(stalls.delay(), MAX_OWN_DELAY) : 0;
        return !awaitsLease && now - seenAt - ownDelay >= TIMEOUT;
    }
}
