package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * An entry of the history: a Service moved to a node, lost its announcement or got another IP.
 *
 * @param time in whole seconds
 * @param epochMillis the same time in milliseconds, which orders the entries of one second
 * @param addresses the Service's IPs at that time; empty if they are unknown
 * @param from empty if there was no previous node, or if it is unknown. A {@code failed} entry has it only if that
 *     node's speaker had become unreachable.
 * @param to empty unless a node started to announce the Service
 * @param cause {@code withdrawn}, {@code not-announced}, {@code no-bgp-route}, {@code failed}, {@code restored},
 *     {@code ip-changed}, or the cause from the {@code nodeAssigned} Event. {@code resolved} replaces the cause of an outage
 *     that has ended without an Event.
 * @param silentMillis how long no node announced the Service before this move; 0 if that is unknown
 * @param text the description of an entry that is not a move
 */
public record MoveRow(
        Instant time,
        long epochMillis,
        String service,
        List<String> addresses,
        String from,
        String to,
        String cause,
        long silentMillis,
        String text) {

    /** Builds the history from Events. Both the Events and the result are sorted newest first. */
    public static List<MoveRow> all(Diagnosis diagnosis, List<EventInfo> events) {
        Map<String, List<EventInfo>> byService = new HashMap<>();
        for (EventInfo event : events.reversed()) {
            byService
                    .computeIfAbsent(event.object() + " " + event.uid(), _ -> new ArrayList<>())
                    .add(event);
        }
        List<MoveRow> rows = new ArrayList<>();
        byService.values().forEach(own -> rows.addAll(new ServiceHistory(diagnosis, own).rows()));
        rows.sort(Comparator.comparingLong(MoveRow::epochMillis).thenComparing(MoveRow::service));
        return rows.reversed();
    }

    /** Returns a string that identifies the entry, even if a later Event changes its details. */
    public String key() {
        return epochMillis + " " + service + " " + (to.isEmpty() ? cause : to);
    }
}
