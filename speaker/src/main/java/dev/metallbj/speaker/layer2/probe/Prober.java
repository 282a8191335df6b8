package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.LivenessProbe;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.Neighbor.Reachability;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter.Purpose;
import dev.metallbj.speaker.layer2.probe.ProbeRound.Pace;
import dev.metallbj.speaker.membership.GroupSnapshot.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Runs ownership probes and draws conclusions from silence (behaviour 7.2).
 *
 * <p>Each speaker has one queue of IPs per interface. Only three IPs are probed until there is a reply, and if all
 * three are silent, so is the rest of the queue. A failover therefore takes the same time for any number of IPs.
 *
 * <p>Owned by the announcer's loop thread. Times are monotonic nanoseconds.
 */
public final class Prober {
    /** Returned by {@link #nextDue} when nothing is being probed. */
    public static final long NEVER = Long.MAX_VALUE;

    static final int SAMPLE_SIZE = 3;

    private static final int MAX_CONCURRENT_ROUNDS = 32;
    private static final long REPLY_VALIDITY = Duration.ofMillis(500).toNanos();
    private static final long SLOW_ROUND = Pace.SLOW.duration();
    private static final long RATE_LIMIT_PAUSE = Duration.ofMillis(10).toNanos();

    /**
     * If several speakers fall silent together, the segment has probably failed and a takeover would help no client.
     */
    private static final long SEGMENT_FAILURE_TIMEOUT = Duration.ofSeconds(9).toNanos();

    private static final long SEGMENT_FAILURE_INTERVAL = Duration.ofMillis(300).toNanos();

    private final Neighbors neighbors;
    private final ProbeRateLimiter rateLimiter;
    private final Set<Neighbor> busy = new LinkedHashSet<>();
    private final Map<String, List<String>> lostPaths = new HashMap<>();
    private final List<ProbeResult> results = new ArrayList<>();

    /** @param rateLimiter the rate limit that all probes of this speaker share */
    public Prober(Neighbors neighbors, ProbeRateLimiter rateLimiter) {
        this.neighbors = neighbors;
        this.rateLimiter = rateLimiter;
    }

    /**
     * Starts probing an IP, unless that is in progress.
     *
     * @param node the speaker to probe by unicast, or {@link Neighbors#EVERYONE}
     * @param purpose the label under which probes to a live speaker are counted
     */
    public void probe(String node, Target target, Purpose purpose) {
        Neighbor neighbor = neighbors.get(node, target.interfaceName());
        neighbor.enqueue(target.ip());
        neighbor.purpose = purpose;
        busy.add(neighbor);
    }

    /** Stops a probe that {@link #probe} started. */
    public void cancel(String node, Target target) {
        neighbors.find(node, target.interfaceName()).ifPresent(neighbor -> neighbor.cancel(target.ip()));
    }

    /** Records a claim or reply from a speaker. */
    public void heard(String node, MacAddress mac, Target target, boolean gratuitous, long now) {
        Neighbor neighbor = neighbors.get(node, target.interfaceName());
        Neighbor everyone = neighbors.get(Neighbors.EVERYONE, target.interfaceName());
        if (neighbors.heard(neighbor, mac, !gratuitous, now)) {
            results.add(new ProbeResult.Reconnected(node, target.interfaceName()));
        }
        restorePath(target.interfaceName());
        if (neighbor.reachability == Reachability.SILENT) {
            // The claim does not count, but a reply for the same IP will.
            probe(node, target, Purpose.BACKGROUND);
            return;
        }
        // With IPv6, the reply to a broadcast probe looks like a claim.
        if (everyone.cancel(target.ip())) {
            everyone.repliedAt = now;
        }
        if (!gratuitous) {
            neighbor.cancel(LivenessProbe.TARGET);
            neighbor.repliedAt = neighbor.cancel(target.ip()) ? now : neighbor.repliedAt;
        }
    }

    /** Starts all probes again. Silence proves nothing if this speaker was paused or disconnected itself. */
    public void restart() {
        neighbors.forgetSilence();
        busy.forEach(neighbor -> neighbor.cancelAll().forEach(neighbor::enqueue));
    }

    /**
     * Returns whether two or more live speakers, and so all that were heard there, are silent on the interface. Either
     * this node's uplink or the whole segment has failed.
     */
    public boolean isCutOff(String interfaceName) {
        return lostPaths.getOrDefault(interfaceName, List.of()).size() > 1;
    }

    /** Returns whether all live speakers that were heard on the interface are silent now, even if that is only one. */
    public boolean hearsNoSpeaker(String interfaceName) {
        List<Neighbor> expected = neighbors.expectedOn(interfaceName);
        return lostPaths.containsKey(interfaceName)
                || !expected.isEmpty() && expected.stream().allMatch(each -> each.reachability == Reachability.SILENT);
    }

    /** Ends the rounds that have timed out, and returns all conclusions since the last call. */
    public List<ProbeResult> conclude(long now) {
        for (Neighbor neighbor : busy) {
            conclude(neighbor, now);
        }
        busy.removeIf(neighbor -> !neighbor.isBusy());
        for (String interfaceName : List.copyOf(lostPaths.keySet())) {
            if (neighbors.expectedOn(interfaceName).isEmpty()) {
                restorePath(interfaceName);
            }
        }
        List<ProbeResult> taken = List.copyOf(results);
        results.clear();
        return taken;
    }

    private void conclude(Neighbor neighbor, long now) {
        for (IpAddress ip : List.copyOf(neighbor.rounds.keySet())) {
            ProbeRound round = neighbor.rounds.get(ip);
            if (round == null) {
                continue;
            }
            Pace pace = pace(neighbor, ip);
            round.setPace(pace);
            if (!round.isOver(now)) {
                continue;
            }
            if (pace == Pace.SINGLE || pace == Pace.DOUBLE) {
                neighbor.cancel(ip);
            } else if (neighbor.answeredAt < round.startedAt() && isConclusiveForNode(neighbor)) {
                nodeSilent(neighbor, round, now);
            } else if (neighbor.repliedAt < round.startedAt() && neighbor.rounds.size() >= SAMPLE_SIZE) {
                neighbor.cancelAll().forEach(each -> ipSilent(neighbor, each));
            } else {
                neighbor.cancel(ip);
                ipSilent(neighbor, ip);
            }
        }
    }

    private Pace pace(Neighbor neighbor, IpAddress ip) {
        if (ip.equals(LivenessProbe.TARGET) && neighbor.mac == null) {
            return Pace.SINGLE;
        }
        if (ip.equals(LivenessProbe.TARGET) && neighbor.reachability == Reachability.SILENT) {
            return Pace.DOUBLE;
        }
        if (neighbors.repliesWithoutGossip(neighbor) && neighbor.answeredAt > neighbors.statusSince(neighbor.node)) {
            return Pace.MEDIUM;
        }
        return neighbors.status(neighbor.node) == Status.ALIVE ? Pace.SLOW : Pace.FAST;
    }

    /** A live speaker may simply not announce the probed IP. It is silent only if it also ignores liveness probes. */
    private boolean isConclusiveForNode(Neighbor neighbor) {
        return neighbors.status(neighbor.node) == Status.ALIVE
                ? mustReplyWhileAlive(neighbor)
                : !neighbor.node.equals(Neighbors.EVERYONE);
    }

    private boolean mustReplyWhileAlive(Neighbor neighbor) {
        return neighbor.mac != null && neighbors.repliesToLivenessProbes(neighbor.node);
    }

    private void nodeSilent(Neighbor neighbor, ProbeRound round, long now) {
        // Frequent suspicions would otherwise interrupt every slow round. Each refutation shows that the speaker runs.
        boolean hasRefuted = neighbors.isLive(neighbor.node)
                && mustReplyWhileAlive(neighbor)
                && neighbor.missedAt < Math.min(neighbors.statusSince(neighbor.node), now - SLOW_ROUND);
        Status status = hasRefuted ? Status.ALIVE : neighbors.status(neighbor.node);
        neighbor.wasOutOfReach |= status != Status.SUSPECT;
        if (status == Status.ALIVE && neighbors.heardAt(neighbor.interfaceName) < round.startedAt()) {
            List<Neighbor> expected = neighbors.expectedOn(neighbor.interfaceName);
            losePath(neighbor.interfaceName, expected);
            boolean several = expected.stream()
                            .filter(each -> each.reachability != Reachability.SILENT)
                            .count()
                    > 1;
            if (several
                    && now - Math.max(neighbor.heardAt, neighbors.heardAt(neighbor.interfaceName))
                            < SEGMENT_FAILURE_TIMEOUT) {
                round.extend(SEGMENT_FAILURE_INTERVAL);
                return;
            }
        }
        if (status == Status.SUSPECT && neighbor.reachability != Reachability.SILENT) {
            neighbor.reachability = Reachability.MISSED;
            neighbor.missedAt = Math.min(neighbor.missedAt, now);
        } else {
            neighbor.reachability = Reachability.SILENT;
        }
        neighbor.cancelAll();
        results.add(new ProbeResult.NodeSilent(neighbor.node, neighbor.interfaceName));
    }

    private void ipSilent(Neighbor neighbor, IpAddress ip) {
        results.add(new ProbeResult.IpSilent(neighbor.node, new Target(ip, neighbor.interfaceName)));
    }

    private void losePath(String interfaceName, List<Neighbor> silent) {
        List<String> names = silent.stream().map(each -> each.node).sorted().toList();
        if (!names.equals(lostPaths.put(interfaceName, names))) {
            results.add(new ProbeResult.PathChanged(interfaceName, names));
        }
    }

    private void restorePath(String interfaceName) {
        if (lostPaths.remove(interfaceName) != null) {
            // After a segment failure, the other speakers get a full round to be heard again.
            neighbors.on(interfaceName).forEach(neighbor -> neighbor.cancelAll().forEach(neighbor::enqueue));
            results.add(new ProbeResult.PathChanged(interfaceName, List.of()));
        }
    }

    /** Returns the speakers whose first probe was not answered, and of which too few IPs are being probed to judge. */
    List<Neighbor> needingSamples() {
        return busy.stream()
                .filter(neighbor -> neighbor.queue.isEmpty()
                        && neighbor.rounds.size() < SAMPLE_SIZE
                        && !neighbors.isLive(neighbor.node)
                        && neighbor.rounds.values().stream()
                                .anyMatch(round -> round.probesSent() == 2 && neighbor.answeredAt < round.startedAt()))
                .toList();
    }

    /** Returns the probes to send now. */
    public List<ProbeRequest> collect(long now) {
        List<ProbeRequest> probes = new ArrayList<>();
        for (Neighbor neighbor : busy) {
            boolean replying = now - neighbor.repliedAt < REPLY_VALIDITY;
            int limit = replying ? MAX_CONCURRENT_ROUNDS : SAMPLE_SIZE;
            for (Iterator<IpAddress> queue = neighbor.queue.iterator();
                    queue.hasNext() && neighbor.rounds.size() < limit; ) {
                neighbor.rounds.put(queue.next(), new ProbeRound(now));
                queue.remove();
            }
            collect(neighbor, replying ? Purpose.STANDBY : Purpose.FAILOVER, now, probes);
        }
        return probes;
    }

    private void collect(Neighbor neighbor, Purpose urgency, long now, List<ProbeRequest> probes) {
        List<MacAddress> destinations = neighbors.probeDestinations(neighbor.node, neighbor.interfaceName);
        boolean first = true;
        for (Map.Entry<IpAddress, ProbeRound> entry : neighbor.rounds.entrySet()) {
            ProbeRound round = entry.getValue();
            Pace pace = pace(neighbor, entry.getKey());
            round.setPace(pace);
            // Every third retry checks whether the speaker replies at all.
            boolean withLivenessProbe = first
                    && pace == Pace.SLOW
                    && round.probesSent() % 3 == 1
                    && !entry.getKey().equals(LivenessProbe.TARGET)
                    && neighbors.repliesToLivenessProbes(neighbor.node);
            first = false;
            int frames = Math.max(1, destinations.size()) + (withLivenessProbe ? 1 : 0);
            if (round.isProbeDue(now) && rateLimiter.take(neighbor.interfaceName, frames, urgency, now)) {
                round.takeProbe(now);
                Purpose purpose = pace == Pace.FAST || pace == Pace.MEDIUM ? Purpose.FAILOVER : neighbor.purpose;
                probes.add(new ProbeRequest(new Target(entry.getKey(), neighbor.interfaceName), destinations, purpose));
                if (withLivenessProbe) {
                    probes.add(new ProbeRequest(
                            new Target(LivenessProbe.TARGET, neighbor.interfaceName), destinations, purpose));
                }
            }
        }
    }

    /** Returns when {@link #conclude} or {@link #collect} has work next. Call it after {@link #collect}. */
    public long nextDue(long now) {
        long next = results.isEmpty() ? NEVER : now;
        for (Neighbor neighbor : busy) {
            for (ProbeRound round : neighbor.rounds.values()) {
                next = Math.min(next, round.nextDue() > now ? round.nextDue() : now + RATE_LIMIT_PAUSE);
            }
        }
        return next;
    }
}
