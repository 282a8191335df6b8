package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks hosts that are not speakers and use an IP that this node announces (behaviour 7.4, based on RFC 5227 and RFC
 * 4862). Only a reply to a broadcast probe shows a conflict. An IP is probed two seconds after it is first announced on
 * an interface, and when another host claims it. A conflict lasts as long as the host replies.
 */
public final class AddressConflictTracker {
    /** By this time, the previous owner has handed over. */
    static final long FIRST_PROBE_DELAY = Duration.ofSeconds(2).toNanos();

    /** A claim may be that of a speaker that takes over or returns. Gossip shows that within this time. */
    static final long CLAIM_PROBE_DELAY = Duration.ofMillis(500).toNanos();

    /** How often the IP is probed during a conflict. */
    static final long PROBE_INTERVAL = Duration.ofSeconds(5).toNanos();

    /** How long after a probe a reply counts. A router with proxy ARP delays its replies by up to 0.8 s. */
    private static final long REPLY_TIMEOUT = Duration.ofSeconds(1).toNanos();
    /** Unanswered probes are counted instead of the time, because the rate limit may delay them by minutes. */
    private static final int MAX_UNANSWERED = 2;

    /** RFC 5227 section 2.4 (c): DEFEND_INTERVAL. */
    static final long DEFEND_INTERVAL = Duration.ofSeconds(10).toNanos();

    /** Limits the number of conflicts, because a fabric that replies for everything causes one for each IP. */
    private static final int MAX_CONFLICTS = 1_000;

    private static final int MAX_MACS = 8;
    private static final long RATE_LIMIT_PAUSE = Duration.ofMillis(250).toNanos();

    private static final class Conflict {
        final Set<MacAddress> macs = new LinkedHashSet<>();
        final Set<String> interfaces = new HashSet<>();
        int unanswered;
        long nextProbe;
        long nextDefense = Long.MIN_VALUE;
    }

    // Insertion order is also due order, because all probes have the same delay.
    private final Map<Target, Long> probes = new LinkedHashMap<>();
    /** The targets that another host has claimed, and when to probe them. They are probed first. */
    private final Map<Target, Long> claimed = new LinkedHashMap<>();
    /** When the recently probed targets were probed. */
    private final Map<Target, Long> probedAt = new HashMap<>();

    private final Map<IpAddress, Conflict> conflicts = new LinkedHashMap<>();

    /** Records that the IP is now announced on the interface. */
    public void announced(Target target, long now) {
        probes.putIfAbsent(target, now + FIRST_PROBE_DELAY);
    }

    /** Records that the IP is no longer announced on the interface. */
    public void withdrawn(Target target) {
        probes.remove(target);
        claimed.remove(target);
    }

    /**
     * Returns whether a frame follows a probe for its IP. If not, schedules a probe, so that the sender can confirm it.
     *
     * @param isReply whether the frame has the form of a reply to a probe
     */
    public boolean confirms(Target target, boolean isReply, long now) {
        Long last = probedAt.get(target);
        boolean confirms = isReply && last != null && now - last < REPLY_TIMEOUT;
        if (!confirms && probes.getOrDefault(target, now) <= now) {
            claimed.putIfAbsent(target, now + CLAIM_PROBE_DELAY);
        }
        return confirms;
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
        claimed.clear();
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
        conflict.unanswered = 0;
        conflict.interfaces.add(target.interfaceName());
        return conflict.macs.size() < MAX_MACS && conflict.macs.add(mac);
    }

    /** Returns whether the host with this MAC address currently uses the IP. */
    public boolean isKnown(IpAddress ip, MacAddress mac) {
        Conflict conflict = conflicts.get(ip);
        return conflict != null && conflict.macs.contains(mac);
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
        probedAt.values().removeIf(time -> now - time >= REPLY_TIMEOUT);
        Set<IpAddress> ended = new HashSet<>();
        conflicts
                .entrySet()
                .removeIf(entry -> entry.getValue().unanswered >= MAX_UNANSWERED
                        && now >= entry.getValue().nextProbe
                        && ended.add(entry.getKey()));
        return ended;
    }

    /** Passes on the broadcast probes to send now. */
    public void collect(FrameBudget budget, long now, Consumer<ProbeRequest> out) {
        Predicate<Target> send = target -> {
            boolean isAllowed = budget.take(target.interfaceName(), FrameBudget.Purpose.BACKGROUND, now);
            if (isAllowed) {
                probedAt.put(target, now);
                out.accept(ProbeRequest.forConflicts(target));
            }
            return isAllowed;
        };
        claimed.entrySet()
                .removeIf(
                        one -> one.getValue() <= now && !probedAt.containsKey(one.getKey()) && send.test(one.getKey()));
        for (Iterator<Map.Entry<Target, Long>> all = probes.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<Target, Long> one = all.next();
            if (one.getValue() > now || !send.test(one.getKey())) {
                break;
            }
            all.remove();
        }
        conflicts.entrySet().stream()
                .filter(entry -> entry.getValue().nextProbe <= now)
                .sorted(Comparator.comparingLong(entry -> entry.getValue().nextProbe))
                .takeWhile(entry -> entry.getValue().interfaces.stream()
                        .allMatch(name -> send.test(new Target(entry.getKey(), name))))
                .forEach(entry -> {
                    entry.getValue().unanswered++;
                    entry.getValue().nextProbe = now + PROBE_INTERVAL;
                });
    }

    /** Returns when {@link #conclude} or {@link #collect} has work next. */
    public long nextDue(long now) {
        long next = Math.min(firstDue(claimed), firstDue(probes));
        for (Conflict conflict : conflicts.values()) {
            next = Math.min(next, conflict.nextProbe);
        }
        return next > now ? next : now + RATE_LIMIT_PAUSE;
    }

    private static long firstDue(Map<Target, Long> queue) {
        return queue.isEmpty() ? Long.MAX_VALUE : queue.values().iterator().next();
    }
}
