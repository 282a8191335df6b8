package dev.metallbj.lab.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.lab.history.ArpTimeline.Change;
import dev.metallbj.lab.history.ArpTimeline.Period;
import dev.metallbj.lab.history.EverydayCluster.Event;
import dev.metallbj.lab.history.EverydayCluster.Kind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the differences between the reports about one event and the ARP replies. Times are in epoch milliseconds. */
final class ReportChecker {
    /** How far the time or the duration of an entry may be from what the client saw. */
    private static final long TOLERANCE = 1_000;

    /** How long a change may take to reach the overview: a speaker writes its report at most every three seconds. */
    static final long REPORT_DELAY = 6_000;

    private final Event event;
    private final long begin;
    private final Map<String, List<Period>> replies;
    private final List<String> errors = new ArrayList<>();

    /** @param replies by Service */
    ReportChecker(Event event, long begin, Map<String, List<Period>> replies) {
        this.event = event;
        this.begin = begin;
        this.replies = replies;
    }

    List<String> errors() {
        return errors;
    }

    private List<Period> repliesFor(String service) {
        return Objects.requireNonNull(replies.get(service), service);
    }

    private void require(boolean holds, String error) {
        if (!holds) {
            errors.add(error);
        }
    }

    /** @param history the Service's entries, newest first */
    void checkHistory(String service, List<JsonNode> history) {
        List<Change> changes = ArpTimeline.changes(repliesFor(service));
        require(
                !history.isEmpty()
                        && text(history.getFirst(), "to")
                                .equals(changes.getLast().to()),
                "the newest entry of " + service + " does not name "
                        + changes.getLast().to());
        for (Change change : changes) {
            if (change.time() >= begin && (!change.from().equals(change.to()) || change.silentMillis() > TOLERANCE)) {
                require(
                        history.stream().anyMatch(entry -> describes(entry, change)),
                        "the history of " + service + " lacks " + change);
            }
        }
        for (JsonNode entry : history) {
            require(time(entry) < begin || hasHappened(service, entry), "this did not happen: " + entry);
        }
    }

    private boolean describes(JsonNode entry, Change change) {
        long silence = entry.get("silentMillis").asLong();
        // A node that was unplugged while another one had the IP cannot know when that one withdrew it.
        boolean isUnknown =
                silence == 0 && event.unplugs(change.to()) && !change.from().equals(change.to());
        return text(entry, "to").equals(change.to())
                && Math.abs(time(entry) - change.time()) <= TOLERANCE
                && (isUnknown || Math.abs(silence - change.silentMillis()) <= TOLERANCE)
                && (change.silentMillis() <= TOLERANCE
                        || Set.of("failover", "restored").contains(text(entry, "cause")));
    }

    private boolean hasHappened(String service, JsonNode entry) {
        long time = time(entry);
        long silence = entry.get("silentMillis").asLong();
        String from = text(entry, "from");
        String to = text(entry, "to");
        List<List<String>> then = ArpTimeline.replies(repliesFor(service), time - TOLERANCE, time + TOLERANCE);
        List<List<String>> before = ArpTimeline.replies(repliesFor(service), time - silence - TOLERANCE, time);
        boolean hasCause = switch (text(entry, "cause")) {
            case "failover" -> event.unplugs(from);
            case "drain" -> event.equals(new Event(Kind.NODE_IS_DRAINED, from));
            case "asked" -> event.equals(new Event(Kind.IP_IS_MOVED, service));
            case "start" -> event.equals(new Event(Kind.SPEAKER_IS_REPLACED, to));
            default -> true;
        };
        // An outage can be shorter than the interval of the requests.
        boolean isOutage = then.contains(List.of()) || text(entry, "text").isEmpty();
        return hasCause
                && (to.isEmpty() ? isOutage : then.stream().anyMatch(nodes -> nodes.contains(to)))
                && (from.isEmpty() || before.stream().anyMatch(nodes -> nodes.contains(from)))
                && (silence <= TOLERANCE
                        || Set.copyOf(ArpTimeline.replies(
                                        repliesFor(service), time - silence + TOLERANCE, time - TOLERANCE / 2))
                                .stream()
                                .allMatch(List::isEmpty));
    }

    /** Checks an overview from any moment during or after the event. */
    void checkOverview(OpenPage.View view) {
        JsonNode overview = view.overview();
        String headline = Instant.ofEpochMilli(view.time()) + " \"" + text(overview.get("health"), "headline") + "\"";
        for (JsonNode service : overview.get("services")) {
            String name = text(service, "name");
            List<List<String>> recent = ArpTimeline.replies(repliesFor(name), view.time() - REPORT_DELAY, view.time());
            require(
                    !text(overview.get("health"), "level").equals("ok") || !recent.equals(List.of(List.<String>of())),
                    headline + " is green while " + name + " is down");
            require(
                    !text(service, "state").equals("silent") || recent.size() > 1 || recent.contains(List.of()),
                    headline + " reports an outage of " + name + ": " + text(service, "text"));
        }
        for (JsonNode problem : overview.get("findings")) {
            require(isExpected(problem), headline + " has the problem " + problem);
        }
    }

    private boolean isExpected(JsonNode problem) {
        return switch (text(problem, "code")) {
            case "node-down", "no-local-endpoint" -> event.unplugs(text(problem.get("about"), "name"));
            case "no-endpoints" -> event.kind() == Kind.CABLE_IS_PULLED_UNTIL_NOT_READY;
            default -> false;
        };
    }

    private static long time(JsonNode entry) {
        return entry.get("epochMillis").asLong();
    }

    private static String text(JsonNode object, String field) {
        return object.get(field).asText();
    }
}
