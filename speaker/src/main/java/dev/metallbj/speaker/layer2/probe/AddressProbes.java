package dev.metallbj.speaker.layer2.probe;

import dev.metallbj.config.IpAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Probes new IPs for conflicts before they are announced, three times within 150 ms (behaviour 7.4,
 * {@code --on-conflict refuse}, and IPv6 addresses that may be a router's).
 */
public final class AddressProbes {
    /** The longest that a Service waits when probes are rate limited. The background probe follows in any case. */
    private static final long MAX_WAIT = Duration.ofMillis(400).toNanos();

    private static final ProbeRound.Pace PACE = new ProbeRound.Pace(3, 50);

    private static final class Probe {
        final long endsAt;
        final Set<String> services = new HashSet<>();
        final Map<Target, ProbeRound> rounds = new LinkedHashMap<>();
        boolean isOver;

        Probe(long endsAt) {
            this.endsAt = endsAt;
        }

        boolean isOver(long now) {
            return now >= endsAt || rounds.values().stream().allMatch(round -> round.isOver(now));
        }
    }

    private final Map<IpAddress, Probe> probes = new LinkedHashMap<>();

    /**
     * Returns whether the IP has been probed and is free. Starts the probe if necessary.
     *
     * @param service the Service that waits for the result
     * @param interfaces the interfaces on which the IP would be announced
     * @param isRequired whether to wait for the probes however long the rate limit delays them
     */
    public boolean admits(IpAddress ip, String service, Set<String> interfaces, boolean isRequired, long now) {
        if (interfaces.isEmpty()) {
            return true;
        }
        Probe probe = probes.computeIfAbsent(
                ip, _ -> begin(ip, interfaces, isRequired ? Long.MAX_VALUE : now + MAX_WAIT, now));
        probe.services.add(service);
        return probe.isOver;
    }

    private Probe begin(IpAddress ip, Set<String> interfaces, long endsAt, long now) {
        Probe probe = new Probe(endsAt);
        for (String name : interfaces) {
            probe.rounds.put(new Target(ip, name), PACE.startAt(now));
        }
        return probe;
    }

    /** Returns the Services that wait for the IP. */
    public Set<String> waiting(IpAddress ip) {
        Probe probe = probes.get(ip);
        return probe == null || probe.isOver ? Set.of() : Set.copyOf(probe.services);
    }

    /** Removes the Service from all probes. */
    public void release(String service) {
        probes.values().removeIf(probe -> probe.services.remove(service) && probe.services.isEmpty());
    }

    /** Discards the result of a finished probe. */
    public void forgetIfOver(IpAddress ip) {
        probes.computeIfPresent(ip, (_, probe) -> probe.isOver ? null : probe);
    }

    /** Ends the probes that have timed out. Returns the Services that waited for them. */
    public Set<String> conclude(long now) {
        Set<String> affected = new HashSet<>();
        for (Probe probe : probes.values()) {
            if (!probe.isOver && probe.isOver(now)) {
                probe.isOver = true;
                affected.addAll(probe.services);
            }
        }
        return affected;
    }

    /** Passes on the broadcast probes to send now. */
    public void collect(FrameBudget budget, long now, Consumer<ProbeRequest> out) {
        for (Probe probe : probes.values()) {
            probe.rounds.forEach((target, round) -> {
                if (!probe.isOver
                        && round.takeProbe(
                                now, () -> budget.take(target.interfaceName(), FrameBudget.Purpose.BACKGROUND, now))) {
                    out.accept(ProbeRequest.forConflicts(target));
                }
            });
        }
    }

    /** Adds the IPs for which replies are expected. */
    public void watched(Set<IpAddress> out) {
        probes.forEach((ip, probe) -> {
            if (!probe.isOver) {
                out.add(ip);
            }
        });
    }

    /** Returns when {@link #conclude} or {@link #collect} has work next. */
    public long nextDue(long now) {
        long next = Long.MAX_VALUE;
        for (Probe probe : probes.values()) {
            if (!probe.isOver) {
                next = Math.min(next, probe.endsAt);
                for (ProbeRound round : probe.rounds.values()) {
                    next = Math.min(next, round.nextDue() > now ? round.nextDue() : now + FrameBudget.RETRY_INTERVAL);
                }
            }
        }
        return next;
    }
}
