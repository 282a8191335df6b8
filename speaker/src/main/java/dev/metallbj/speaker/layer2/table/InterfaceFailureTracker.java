package dev.metallbj.speaker.layer2.table;

import dev.metallbj.config.IpAddress;
import dev.metallbj.election.Interfaces;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Reports, once each, the IPs that this node should announce but has no usable interface for. Times are monotonic
 * nanoseconds. Owned by the announcer's loop thread.
 */
final class InterfaceFailureTracker {
    /**
     * A failure that ends within this time is not reported. After an interface comes up, its IPv6 link-local address is
     * tentative for up to 2 s (RFC 4862 section 5.4).
     */
    private static final long SETTLE_TIME = Duration.ofSeconds(3).toNanos();

    /** Receives the reports. */
    interface Listener {
        void failed(String service, List<IpAddress> ips, Interfaces interfaces);
    }

    private record Failure(List<IpAddress> ips, Interfaces interfaces, long dueAt) {}

    private final Listener listener;
    private final Map<String, List<IpAddress>> reported = new HashMap<>();

    /** The failures with an IP that is not reported yet, by Service, in the order in which they are due. */
    private final SequencedMap<String, Failure> settling = new LinkedHashMap<>();

    InterfaceFailureTracker(Listener listener) {
        this.listener = listener;
    }

    /** Records the IPs of a Service that cannot be announced now. The list may be empty. */
    void update(String service, List<IpAddress> ips, Interfaces interfaces, long now) {
        if (ips.isEmpty()) {
            end(service);
            return;
        }
        reported.computeIfPresent(
                service, (_, before) -> before.stream().filter(ips::contains).toList());
        if (unreported(service, ips).isEmpty()) {
            settling.remove(service);
        } else {
            Failure before = settling.get(service);
            settling.put(service, new Failure(ips, interfaces, before == null ? now + SETTLE_TIME : before.dueAt()));
        }
    }

    /** Forgets a Service. */
    void end(String service) {
        reported.remove(service);
        settling.remove(service);
    }

    /** Reports the failures that have lasted long enough. */
    void tick(long now) {
        while (nextDue() <= now) {
            Map.Entry<String, Failure> first = settling.pollFirstEntry();
            Failure failure = first.getValue();
            listener.failed(first.getKey(), unreported(first.getKey(), failure.ips()), failure.interfaces());
            reported.put(first.getKey(), failure.ips());
        }
    }

    /** Returns when {@link #tick} has work next. */
    long nextDue() {
        return settling.isEmpty()
                ? Long.MAX_VALUE
                : settling.firstEntry().getValue().dueAt();
    }

    private List<IpAddress> unreported(String service, List<IpAddress> ips) {
        List<IpAddress> known = reported.getOrDefault(service, List.of());
        return ips.stream().filter(ip -> !known.contains(ip)).toList();
    }
}
