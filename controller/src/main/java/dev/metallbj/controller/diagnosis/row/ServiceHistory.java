package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo.NodeChange;
import dev.metallbj.controller.diagnosis.snapshot.IpChange;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.election.Exclusion;
import dev.metallbj.text.EventReason;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the Events of one Service into history entries. It omits each cause and duration that they do not prove. */
final class ServiceHistory {
    private static final String IP_CHANGED = "ip-changed";

    private static final Pattern UNREACHABLE_NODES = Pattern.compile(Exclusion.NO_LIVE_SPEAKER + ": ([^;]*)");

    /** An announcement within this time after a change of IP is that of the new IP. */
    private static final Duration IP_CHANGE_WINDOW = Duration.ofSeconds(10);

    /** Two speakers notice the same outage within this time. */
    private static final Duration TOLERANCE = Duration.ofSeconds(2);

    /** An Event has its node's time, but a Service's creation has that of the API server. */
    private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofSeconds(10);

    private final Diagnosis diagnosis;
    private final List<EventInfo> events;
    private final boolean mayUseBgp;
    private final List<MoveRow> rows = new ArrayList<>();
    private List<String> addresses;
    /** The node of the last announcement; empty before the first one. */
    private String node = "";

    private Instant announcedAt = Instant.MIN;
    /** When the first failure since that announcement began, even if it does not prove an outage. */
    private Optional<Instant> firstFailure = Optional.empty();
    /** The first Event since that announcement that proves an outage. */
    private Optional<EventInfo> withdrawal = Optional.empty();

    /** Creates the history from the Events of one object, oldest first. */
    ServiceHistory(Diagnosis diagnosis, List<EventInfo> own) {
        this.diagnosis = diagnosis;
        events = own.stream()
                .sorted(Comparator.comparing(ServiceHistory::position))
                .toList();
        mayUseBgp = diagnosis.snapshot().bgp().isUsed();
        addresses = events.stream()
                .flatMap(event -> IpChange.of(event).stream())
                .map(IpChange::before)
                .findFirst()
                .orElseGet(() -> currentService().map(ServiceInfo::addresses).orElse(List.of()));
    }

    /** An IP is assigned before it is announced, but the controller may emit its Event after the speaker's. */
    private static Instant position(EventInfo event) {
        return event.exactTime().minusSeconds(event.reason().equals(IpChange.REASON) ? 1 : 0);
    }

    /** Returns nothing if the Events are about a deleted Service, even if another one has its name. */
    private Optional<ServiceInfo> currentService() {
        EventInfo event = events.getFirst();
        String name = event.object();
        int slash = name.indexOf('/');
        return diagnosis
                .snapshot()
                .service(new ServiceKey(name.substring(0, Math.max(slash, 0)), name.substring(slash + 1)))
                .filter(service -> !event.time().plus(MAX_CLOCK_DIFFERENCE).isBefore(service.created()));
    }

    /** Returns the entries, oldest first. Call it once. */
    List<MoveRow> rows() {
        for (EventInfo event : events) {
            IpChange.of(event).ifPresent(change -> addIpChange(event, change));
            if (event.reason().equals(EventReason.ANNOUNCE_FAILED.toString())) {
                addFailure(event);
            } else {
                event.move().ifPresent(move -> addMove(event, move));
            }
        }
        if (firstFailure.isPresent() && hasEnded(rows.getLast())) {
            // A node that was only unreachable never stops announcing, so it emits no Event when it returns.
            MoveRow last = rows.removeLast();
            add(Instant.ofEpochMilli(last.epochMillis()), last.from(), "", "resolved", 0, last.text());
        }
        return rows;
    }

    /** Returns whether the Service is announced now, or its node has returned and failed again. */
    private boolean hasEnded(MoveRow failure) {
        boolean isAnnounced = currentService()
                .flatMap(service -> diagnosis.service(service.key()))
                .flatMap(ServiceStatus::announcement)
                .isPresent();
        boolean hasFailedAgain = failure.cause().equals("failed")
                && diagnosis
                        .nodes()
                        .deadSince(failure.from())
                        .filter(events.getLast().exactTime().plus(TOLERANCE)::isBefore)
                        .isPresent();
        return !failure.cause().equals("no-bgp-route") && (isAnnounced || hasFailedAgain);
    }

    private void addIpChange(EventInfo event, IpChange change) {
        addresses = change.assigned();
        endOutage();
        String text =
                "IP changed from " + String.join(", ", change.lost()) + " to " + String.join(", ", change.gained());
        add(event.exactTime(), "", "", IP_CHANGED, 0, text);
    }

    private void addMove(EventInfo event, NodeChange move) {
        Instant time = event.exactTime();
        Optional<Instant> start = measuredStart(event);
        if (followsIpChange(time)) {
            add(time, "", move.to(), "new", 0, "");
        } else if (move.cause().equals("failover")) {
            add(time, move.from(), move.to(), move.cause(), move.silentMillis(), "");
        } else if (start.filter(announcedAt::isAfter).isPresent()) {
            // The speaker was cut off and missed the last announcement, so it knows only that the outage has ended.
            addRestoration(time, move.to(), withdrawal.flatMap(ServiceHistory::measuredStart));
        } else if (start.isPresent()) {
            if (firstFailure.isEmpty() || withdrawal.isEmpty() && followsFailure(start.get())) {
                // A short or repeated outage has no Event of its own.
                add(start.get(), move.from().isEmpty() ? move.to() : move.from(), "", "withdrawn", 0, "");
            }
            addRestoration(time, move.to(), start);
        } else if (withdrawal.isPresent() && (!node.isEmpty() || !move.cause().equals("new"))) {
            // An earlier occurrence of a repeated Event may have ended the outage sooner.
            addRestoration(
                    time,
                    move.to(),
                    withdrawal.filter(_ -> !event.isRepeated()).flatMap(ServiceHistory::measuredStart));
        } else if (firstFailure.isPresent()
                && move.from().isEmpty()
                && move.cause().equals("rules")) {
            // The speaker resumes after it was unreachable, and does not know for how long.
            addRestoration(time, move.to(), Optional.empty());
        } else {
            // A speaker that resumes an announcement may not have noticed another one in between.
            boolean resumes = move.from().isEmpty() && move.cause().equals("rules") && !node.equals(move.to());
            add(time, resumes ? node : move.from(), move.to(), move.cause(), 0, "");
        }
        node = move.to();
        announcedAt = time;
        endOutage();
    }

    private boolean followsIpChange(Instant time) {
        return !rows.isEmpty()
                && rows.getLast().cause().equals(IP_CHANGED)
                && time.isBefore(rows.getLast().time().plus(IP_CHANGE_WINDOW));
    }

    private void addRestoration(Instant time, String to, Optional<Instant> start) {
        // A BGP route may have served the Service in the meantime.
        long millis = start.filter(since -> !mayUseBgp && !followsFailure(since))
                .map(since -> Duration.between(since, time).toMillis())
                .orElse(0L);
        add(time, "", to, "restored", millis, "");
    }

    private void addFailure(EventInfo event) {
        String message = event.message();
        Optional<Instant> measured = measuredStart(event);
        if (measured.filter(announcedAt::isAfter).isPresent()) {
            return; // That outage has already ended.
        }
        if (measured.filter(this::followsFailure).isPresent()) {
            endOutage(); // The Event that ended the previous outage is missing.
        } else if (!rows.isEmpty() && rows.getLast().text().equals(message)) {
            return;
        }
        Instant start = measured.orElse(event.exactTime());
        // A failure that only changes its cause began with an earlier entry.
        boolean continues = measured.isPresent() ? firstFailure.isPresent() : withdrawal.isPresent();
        Instant time = continues ? event.exactTime() : start;
        if (message.contains("protocol \"bgp\"") || message.contains("assigned node")) {
            // Layer 2, or the other IP family, may still announce the Service.
            add(time, "", "", message.contains("assigned node") ? "failed" : "no-bgp-route", 0, message);
            return;
        }
        firstFailure = firstFailure.or(() -> Optional.of(start));
        String from = event.move().map(NodeChange::from).orElse(node);
        Matcher unreachable = UNREACHABLE_NODES.matcher(message);
        if (unreachable.find()) {
            // During a gossip partition, the Service is still announced, so this is not a withdrawal.
            boolean namesLastNode =
                    List.of(unreachable.group(1).split(", | and ", -1)).contains(from);
            add(time, namesLastNode && !continues ? from : "", "", "failed", 0, message);
            return;
        }
        node = from;
        withdrawal = withdrawal.or(() -> Optional.of(event));
        boolean isNews = !from.isEmpty() && !continues;
        add(time, isNews ? from : "", "", isNews ? "withdrawn" : "not-announced", 0, message);
    }

    /** Returns since when no node had announced the Service, if the Event's speaker has measured that. */
    private static Optional<Instant> measuredStart(EventInfo event) {
        return event.move()
                .filter(move -> move.silentMillis() > 0)
                .map(move -> event.exactTime().minusMillis(move.silentMillis()));
    }

    /** Returns whether a speaker has reported a failure since before this time, so that the outage may be longer. */
    private boolean followsFailure(Instant start) {
        return firstFailure.filter(start.minus(TOLERANCE)::isAfter).isPresent();
    }

    private void endOutage() {
        firstFailure = Optional.empty();
        withdrawal = Optional.empty();
    }

    private void add(Instant time, String from, String to, String cause, long silentMillis, String text) {
        // The views sort the entries by this value, which must not reorder them.
        long millis = Math.max(
                time.toEpochMilli(),
                rows.isEmpty() ? Long.MIN_VALUE : rows.getLast().epochMillis() + 1);
        rows.add(new MoveRow(
                Instant.ofEpochMilli(millis).truncatedTo(ChronoUnit.SECONDS),
                millis,
                events.getFirst().object(),
                addresses,
                from,
                to,
                cause,
                silentMillis,
                text));
    }
}
