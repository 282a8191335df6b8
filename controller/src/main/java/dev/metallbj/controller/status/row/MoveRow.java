package dev.metallbj.controller.status.row;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.EventInfo;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * An entry of the history: a Service moved to a node, or its announcement was withdrawn.
 *
 * @param addresses the Service's current IPs
 * @param from empty if there was no previous node, or if it is unknown
 * @param to empty for a withdrawal
 * @param cause {@code withdrawn}, or the cause from the {@code nodeAssigned} Event
 * @param silentMillis how long no node announced the Service before this move
 * @param text the reason for a withdrawal
 */
public record MoveRow(
        Instant time,
        String service,
        List<String> addresses,
        String from,
        String to,
        String cause,
        long silentMillis,
        String text) {

    /** Builds the history from Events. Both the Events and the result are sorted newest first. */
    public static List<MoveRow> all(ClusterSnapshot snapshot, List<EventInfo> events) {
        Map<String, MoveRow> latest = new HashMap<>();
        Map<String, Instant> outageStart = new HashMap<>();
        List<MoveRow> rows = new ArrayList<>();
        for (EventInfo event : events.reversed()) {
            String service = event.object();
            Instant time = event.time();
            List<String> ips = addresses(snapshot, service);
            MoveRow previous = latest.get(service);
            boolean isRepeated = previous != null && previous.text.equals(event.message());
            if (event.move().isPresent()) {
                EventInfo.NodeChange move = event.move().get();
                Duration outage = Duration.between(Objects.requireNonNullElse(outageStart.remove(service), time), time);
                long millis = Math.max(move.silentMillis(), outage.toMillis());
                rows.add(new MoveRow(time, service, ips, move.from(), move.to(), move.cause(), millis, ""));
            } else if (event.reason().equals("announceFailed") && !isRepeated) {
                outageStart.putIfAbsent(service, time);
                String from = previous == null ? "" : previous.to;
                rows.add(new MoveRow(time, service, ips, from, "", "withdrawn", 0, event.message()));
            } else {
                continue;
            }
            latest.put(service, rows.getLast());
        }
        return rows.reversed();
    }

    private static List<String> addresses(ClusterSnapshot snapshot, String service) {
        int slash = service.indexOf('/');
        return snapshot.service(new ServiceKey(service.substring(0, Math.max(slash, 0)), service.substring(slash + 1)))
                .map(ServiceInfo::addresses)
                .orElse(List.of());
    }
}
