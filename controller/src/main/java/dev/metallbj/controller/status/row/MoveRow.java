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
import java.util.Optional;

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
            Optional<MoveRow> previous = Optional.ofNullable(latest.get(service));
            if (event.move().isPresent()) {
                EventInfo.NodeChange move = event.move().get();
                Instant start = Objects.requireNonNullElse(outageStart.remove(service), event.time());
                long silent = Math.max(
                        move.silentMillis(),
                        Duration.between(start, event.time()).toMillis());
                rows.add(new MoveRow(
                        event.time(),
                        service,
                        addresses(snapshot, service),
                        move.from(),
                        move.to(),
                        move.cause(),
                        silent,
                        ""));
            } else if (event.reason().equals("announceFailed")
                    && previous.filter(row -> row.text.equals(event.message())).isEmpty()) {
                outageStart.putIfAbsent(service, event.time());
                rows.add(new MoveRow(
                        event.time(),
                        service,
                        addresses(snapshot, service),
                        previous.map(MoveRow::to).orElse(""),
                        "",
                        "withdrawn",
                        0,
                        event.message()));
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
