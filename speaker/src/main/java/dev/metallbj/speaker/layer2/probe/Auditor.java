package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.probe.Neighbor.Reachability;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks continuously that other speakers still reply on each interface (behaviour 7.6).
 *
 * <p>A speaker is probed for one of the IPs that it is believed to announce, in rotation, or with a liveness probe if
 * it has none. The idle rate is at most four probes per second and interface, for any number of IPs and nodes.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class Auditor {
    /** Supplies the IPs to audit. */
    public interface Samples {
        /** Returns up to {@code count} IPs that the node is believed to announce there, different ones each time. */
        List<IpAddress> next(String node, String interfaceName, int count);

        /** Returns an IP that this node announces on the interface. */
        Optional<IpAddress> own(String interfaceName);

        /** Returns whether this node announces an IP on the interface for which the other node ranks first. */
        boolean isPassedOver(String node, String interfaceName);
    }

    private static final long INTERVAL = Duration.ofSeconds(1).toNanos();
    private static final int SPEAKERS_PER_INTERVAL = 4;

    /** For speakers that gossip cannot vouch for. */
    private static final long SHORT_INTERVAL = Duration.ofMillis(500).toNanos();

    /** A speaker that has never been heard on an interface is probed every 2^6 intervals at most. */
    private static final int MAX_BACKOFF_EXPONENT = 6;

    /** A speaker that has just joined may not have processed all Services yet. */
    private static final long STARTUP_GRACE_PERIOD = Duration.ofSeconds(5).toNanos();

    private final Neighbors neighbors;
    private final Prober prober;
    private final Samples samples;
    private Set<String> watched = Set.of();
    private long nextAudit = Neighbor.LONG_AGO;
    private long nextDue = Prober.NEVER;

    public Auditor(Neighbors neighbors, Prober prober, Samples samples) {
        this.neighbors = neighbors;
        this.prober = prober;
        this.samples = samples;
    }

    /**
     * Starts the probes that are due.
     *
     * @param interfaces those on which any Service may be announced
     * @param auditLiveSpeakers whether the rule set includes the audit; suspect and dead speakers are always probed
     * @param hasUnknownSpeakers whether a speaker Pod exists that gossip does not know
     */
    public void tick(Set<String> interfaces, boolean auditLiveSpeakers, boolean hasUnknownSpeakers, long now) {
        nextDue = Prober.NEVER;
        for (Neighbor neighbor : prober.needingSamples()) {
            sample(neighbor, Prober.SAMPLE_SIZE);
        }
        for (String interfaceName : interfaces) {
            neighbors.group().peers().forEach((node, peer) -> {
                if (peer.status() == Status.SUSPECT && !peer.isMetalLb()) {
                    auditClosely(neighbors.get(node, interfaceName), Prober.SAMPLE_SIZE, now);
                }
            });
            for (Neighbor neighbor : neighbors.on(interfaceName)) {
                if (neighbor.reachability == Reachability.REPLYING && !neighbors.isLive(neighbor.node)) {
                    auditClosely(neighbor, 1, now);
                } else if ((!auditLiveSpeakers || neighbor.nextAudit == Neighbor.LONG_AGO)
                        && neighbor.reachability == Reachability.SILENT
                        && neighbors.isLive(neighbor.node)) {
                    // It has just returned to gossip, or there is no regular audit that would end its silence.
                    if (now >= neighbor.nextAudit) {
                        audit(neighbor, now);
                    }
                    nextDue = Math.min(nextDue, neighbor.nextAudit);
                }
            }
        }
        if (auditLiveSpeakers
                && !interfaces.isEmpty()
                && (hasUnknownSpeakers || !neighbors.group().peers().isEmpty())) {
            if (now >= nextAudit) {
                nextAudit = now + INTERVAL;
                interfaces.forEach(name -> audit(name, hasUnknownSpeakers, now));
            }
            nextDue = Math.min(nextDue, nextAudit);
        }
    }

    /** Sets the speakers from which this one would take over an IP. In a large cluster, they are audited first. */
    public void watch(Set<String> nodes) {
        watched = nodes;
    }

    /** Audits a speaker out of turn, because another one has unexpectedly claimed one of its IPs. */
    public void expedite(String node, String interfaceName, long now) {
        neighbors
                .find(node, interfaceName)
                .filter(neighbor -> neighbor.reachability == Reachability.REPLYING
                        && now - neighbor.heardAt > INTERVAL
                        && !neighbor.isBusy()
                        && neighbors.repliesToLivenessProbes(node))
                .ifPresent(neighbor -> probe(neighbor, LivenessProbe.TARGET));
    }

    private void auditClosely(Neighbor neighbor, int count, long now) {
        if (now >= neighbor.nextAudit) {
            neighbor.nextAudit = now + SHORT_INTERVAL;
            if (!neighbor.isBusy() || neighbors.isLive(neighbor.node)) {
                // A tie-break needs a recent reply, also from a speaker whose only IPs are the disputed ones.
                if (!sample(neighbor, count) && !neighbors.isLive(neighbor.node)) {
                    probe(neighbor, LivenessProbe.TARGET);
                }
            }
        }
        nextDue = Math.min(nextDue, neighbor.nextAudit);
    }

    private void audit(String interfaceName, boolean hasUnknownSpeakers, long now) {
        neighbors.group().peers().forEach((node, peer) -> {
            if (!peer.isMetalLb()) {
                neighbors.get(node, interfaceName);
            }
        });
        List<Neighbor> due = neighbors.on(interfaceName).stream()
                .filter(neighbor -> isDue(neighbor, now) && !neighbor.isBusy() && isAudited(neighbor))
                .sorted(Comparator.comparingLong(neighbor -> neighbor.nextAudit))
                .toList();
        int limit = SPEAKERS_PER_INTERVAL - (hasUnknownSpeakers ? 1 : 0);
        // One place is kept free, so that every speaker gets its turn.
        Stream<Neighbor> preferred =
                due.stream().filter(neighbor -> watched.contains(neighbor.node)).limit(limit - 1);
        Stream.concat(preferred, due.stream())
                .distinct()
                .limit(limit)
                .toList()
                .forEach(neighbor -> audit(neighbor, now));
        if (hasUnknownSpeakers) {
            // Its MAC address is unknown too. It replies to a broadcast if it announces the same IP.
            samples.own(interfaceName).ifPresent(ip -> probe(neighbors.get(Neighbors.EVERYONE, interfaceName), ip));
        }
    }

    /** A node that is passed over may announce the same IPs, so the backoff does not apply to it. */
    private boolean isDue(Neighbor neighbor, long now) {
        return now >= neighbor.nextAudit
                || neighbor.mac == null && samples.isPassedOver(neighbor.node, neighbor.interfaceName);
    }

    private boolean isAudited(Neighbor neighbor) {
        return switch (neighbors.status(neighbor.node)) {
            case ALIVE, DEAD ->
                !neighbors
                        .probeDestinations(neighbor.node, neighbor.interfaceName)
                        .isEmpty();
            case SUSPECT, LEFT -> false;
        };
    }

    private void audit(Neighbor neighbor, long now) {
        int exponent = neighbor.mac == null ? Math.clamp(neighbor.unansweredAudits++ - 2, 0, MAX_BACKOFF_EXPONENT) : 0;
        neighbor.nextAudit = now + (INTERVAL << exponent);
        boolean announces = neighbor.mac != null
                && neighbor.reachability != Reachability.SILENT
                && now - neighbors.statusSince(neighbor.node) >= STARTUP_GRACE_PERIOD
                && sample(neighbor, 1);
        if (!announces) {
            probe(neighbor, LivenessProbe.TARGET);
        }
    }

    private boolean sample(Neighbor neighbor, int count) {
        List<IpAddress> ips = samples.next(neighbor.node, neighbor.interfaceName, count);
        ips.forEach(ip -> probe(neighbor, ip));
        return !ips.isEmpty();
    }

    private void probe(Neighbor neighbor, IpAddress ip) {
        prober.probe(neighbor.node, new Target(ip, neighbor.interfaceName), ProbeRateLimiter.Purpose.BACKGROUND);
    }

    /** Returns when {@link #tick} has work next. */
    public long nextDue() {
        return nextDue;
    }
}
