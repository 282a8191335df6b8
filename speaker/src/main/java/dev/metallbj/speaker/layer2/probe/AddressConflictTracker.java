package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.probe.ProbeRateLimiter.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks hosts that are not speakers and use an IP that this node announces (behaviour 7.4, based on RFC 5227 and RFC
 * 4862). They are detected by their claims, and by a broadcast probe two seconds after an IP is first announced on an
 * interface. A conflict lasts as long as the host replies.
 */
public final class AddressConflictTracker {
    /** By this time, the previous owner has handed over. */
    static final long FIRST_PROBE_DELAY = Duration.ofSeconds(2).toNanos();

    /** How often the IP is probed during a conflict. */
    static final long PROBE_INTERVAL = Duration.ofSeconds(5).toNanos();

    /** Covers two unanswered probes, plus delays from the rate limit. */
    static final long EXPIRY_TIMEOUT = Duration.ofSeconds(14).toNanos();

    /** RFC 5227 section 2.4 (c): DEFEND_INTERVAL. */
    static final long DEFEND_INTERVAL = Duration.ofSeconds(10).toNanos();

    /** Limits the number of conflicts, because a fabric that replies for everything causes one for each IP. */
    private static final int MAX_CONFLICTS = 1_000;

    private static final int MAX_MACS = 8;
    private static final long RATE_LIMIT_PAUSE = Duration.ofMillis(20).toNanos();

    private static final class Conflict {
        final Set<MacAddress> macs = new LinkedHashSet<>();
        final Set<String> interfaces = new HashSet<>();
        long heardAt;
        long nextProbe;
        long nextDefense = Long.MIN_VALUE;
    }

    // Insertion order is also due order, because all probes have the same delay.
    private final Map<Target, Long> probes = new LinkedHashMap<>();
    private final Map<IpAddress, Conflict> conflicts = new LinkedHashMap<>();

    /** Records that the IP is now announced on the interface. */
    public void announced(Target target, long now) {
        probes.putIfAbsent(target, now + FIRST_PROBE_DELAY);
    }

    /** Records that the IP is no longer announced on the interface. */
    public void withdrawn(Target target) {
        probes.remove(target);
    }

    /** Discards an IP that this node no longer uses. Returns whether it had a conflict. */
    public boolean forget(IpAddress ip) {
        return conflicts.remove(ip) != null;
    }

    /** Cancels all probes and discards all conflicts. Returns the IPs that had one. */
    public Set<IpAddress> clear() {
        Set<IpAddress> had = Set.copyOf(conflicts.keySet());
        conflicts.clear();
        probes.clear();
        return had;
    }

    /**
     * Records a claim or reply from a host that is not a speaker.
     *
     * @return whether the conflict or the host is new
     */
    public boolean claimed(Target target, MacAddress mac, long now) {
        Conflict conflict = conflicts.get(target.ip());
        if (conflict == null) {
            if (conflicts.size() == MAX_CONFLICTS) {
                return false;
            }
            conflict = new Conflict();
            conflict.nextProbe = now + PROBE_INTERVAL;
            conflicts.put(target.ip(), conflict);
        }
        conflict.heardAt = now;
        conflict.interfaces.add(target.interfaceName());
        return conflict.macs.size() < MAX_MACS && conflict.macs.add(mac);
    }

    /** Returns whether another host currently uses the IP. */
    public boolean isContested(IpAddress ip) {
        return conflicts.containsKey(ip);
    }

    /** Returns whether to defend the IP now, which is true at most once in ten seconds. */
    public boolean takeDefense(IpAddress ip, long now) {
        Conflict conflict = conflicts.get(ip);
        if (conflict == null || conflict.nextDefense > now) {
            return false;
        }
        conflict.nextDefense = now + DEFEND_INTERVAL;
        return true;
    }

    /** Ends the conflicts whose hosts have fallen silent. Returns their IPs. */
    public Set<IpAddress> conclude(long now) {
        Set<IpAddress> ended = new HashSet<>();
        conflicts
                .entrySet()
                .removeIf(entry -> now - entry.getValue().heardAt >= EXPIRY_TIMEOUT && ended.add(entry.getKey()));
        return ended;
    }

    /** Returns the broadcast probes to send now. */
    public List<ProbeRequest> collect(ProbeRateLimiter rateLimiter, long now) {
        List<ProbeRequest> requests = new ArrayList<>();
        conflicts.forEach((ip, conflict) -> {
            // A probe that the rate limit delays stays due. Otherwise the conflict would expire without being probed.
            if (conflict.nextProbe <= now
                    && conflict.interfaces.stream()
                            .allMatch(name -> add(new Target(ip, name), rateLimiter, now, requests))) {
                conflict.nextProbe = now + PROBE_INTERVAL;
            }
        });
        for (Iterator<Map.Entry<Target, Long>> all = probes.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Target, Long> one = all.next();
            if (one.getValue() > now || !add(one.getKey(), rateLimiter, now, requests)) {
                break;
            }
            all.remove();
        }
        return requests;
    }

    private static boolean add(Target target, ProbeRateLimiter rateLimiter, long now, List<ProbeRequest> requests) {
        return rateLimiter.take(target.interfaceName(), 1, Purpose.BACKGROUND, now)
                && requests.add(new ProbeRequest(target, List.of(), Purpose.BACKGROUND));
    }

    /** Returns when {@link #conclude} or {@link #collect} has work next, or {@link Prober#NEVER}. */
    public long nextDue(long now) {
        long next = probes.isEmpty()
                ? Prober.NEVER
                : Math.max(probes.values().iterator().next(), now + RATE_LIMIT_PAUSE);
        for (Conflict conflict : conflicts.values()) {
            long probeAt = conflict.nextProbe > now ? conflict.nextProbe : now + RATE_LIMIT_PAUSE;
            next = Math.min(next, Math.min(probeAt, conflict.heardAt + EXPIRY_TIMEOUT));
        }
        return next;
    }
}
