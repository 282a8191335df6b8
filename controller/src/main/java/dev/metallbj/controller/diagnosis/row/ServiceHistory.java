package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.IpChange;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Exclusion;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Turns the Events of one Service into history entries. It omits each cause and duration that they do not prove. */
final class ServiceHistory {
    private static final String IP_CHANGED = "ip-changed";

    /** An announcement within this time after a change of IP is that of the new IP. */
    private static final Duration IP_CHANGE_WINDOW = Duration.ofSeconds(10);

    /** These moves take the IP from a node that announced it, so an earlier withdrawal had already ended. */
    private static final Set<String> HANDOVERS = Set.of("failover", "drain", "asked");

    private final List<EventInfo> events;
    private final boolean mayUseBgp;
    private final List<MoveRow> rows = new ArrayList<>();
    private List<String> addresses;
    private Optional<Instant> outageStart = Optional.empty();

    /** Creates the history from the Events of one object, oldest first. */
    ServiceHistory(ClusterSnapshot snapshot, List<EventInfo> own) {
        // Events have whole seconds, and an IP is assigned before it is announced.
        events = own.stream()
                .sorted(Comparator.comparing(EventInfo::time)
                        .thenComparing(event -> !event.reason().equals(IpChange.REASON)))
                .toList();
        mayUseBgp = snapshot.bgp().isUsed();
        addresses = events.stream()
                .flatMap(event -> IpChange.of(event).stream())
                .map(IpChange::before)
                .findFirst()
                .orElseGet(() -> currentAddresses(snapshot, events.getFirst()));
    }

    /** Returns no IPs if the Event is about a deleted Service, even if another one has its name. */
    private static List<String> currentAddresses(ClusterSnapshot snapshot, EventInfo event) {
        String name = event.object();
        int slash = name.indexOf('/');
        return snapshot.service(new ServiceKey(name.substring(0, Math.max(slash, 0)), name.substring(slash + 1)))
                .filter(service -> !event.time().isBefore(service.created()))
                .map(ServiceInfo::addresses)
                .orElse(List.of());
    }

    /** Returns the entries, oldest first. Call it once. */
    List<MoveRow> rows() {
        for (EventInfo event : events) {
            IpChange.of(event).ifPresent(change -> addIpChange(event, change));
            event.move().ifPresent(move -> addMove(event, move));
            if (event.reason().equals(EventReason.ANNOUNCE_FAILED.toString())
                    && (rows.isEmpty() || !rows.getLast().text().equals(event.message()))) {
                addFailure(event);
            }
        }
        return rows;
    }

    private void addIpChange(EventInfo event, IpChange change) {
        addresses = change.assigned();
        outageStart = Optional.empty();
        String text =
                "IP changed from " + String.join(", ", change.lost()) + " to " + String.join(", ", change.gained());
        add(event, "", "", IP_CHANGED, 0, text);
    }

    private void addMove(EventInfo event, EventInfo.NodeChange move) {
        boolean isNewIp = !rows.isEmpty()
                && rows.getLast().cause().equals(IP_CHANGED)
                && event.time().isBefore(rows.getLast().time().plus(IP_CHANGE_WINDOW));
        if (isNewIp) {
            add(event, "", move.to(), "new", 0, "");
        } else if (outageStart.isPresent()
                && !HANDOVERS.contains(move.cause())
                && (wasAnnounced() || !move.cause().equals("new"))) {
            // An earlier occurrence of a repeated Event, or a BGP route, may have ended the outage sooner.
            boolean isKnown = !event.isRepeated() && !mayUseBgp;
            long millis =
                    isKnown ? Duration.between(outageStart.get(), event.time()).toMillis() : 0;
            add(event, "", move.to(), "restored", millis, "");
        } else {
            add(event, move.from(), move.to(), move.cause(), move.silentMillis(), "");
        }
        outageStart = Optional.empty();
    }

    private void addFailure(EventInfo event) {
        String message = event.message();
        // During a gossip partition, or if only one IP family fails, the Service is still announced.
        if (message.contains(Exclusion.NO_LIVE_SPEAKER.toString()) || message.contains("assigned node")) {
            add(event, "", "", "failed", 0, message);
        } else if (message.contains("protocol \"bgp\"")) {
            // Layer 2 may still announce the Service.
            add(event, "", "", "no-bgp-route", 0, message);
        } else {
            outageStart = outageStart.or(() -> Optional.of(event.time()));
            add(
                    event,
                    rows.isEmpty() ? "" : rows.getLast().to(),
                    "",
                    wasAnnounced() ? "withdrawn" : "not-announced",
                    0,
                    message);
        }
    }

    private boolean wasAnnounced() {
        return rows.stream().anyMatch(row -> !row.to().isEmpty());
    }

    private void add(EventInfo event, String from, String to, String cause, long silentMillis, String text) {
        rows.add(new MoveRow(event.time(), event.object(), addresses, from, to, cause, silentMillis, text));
    }
}
