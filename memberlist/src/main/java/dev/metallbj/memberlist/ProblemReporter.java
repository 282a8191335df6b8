package dev.metallbj.memberlist;

import dev.metallbj.memberlist.state.Endpoint;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Reports each problem once, and again every ten minutes while it lasts. It also counts every occurrence and publishes
 * the list of ongoing problems. Used by the gossip thread.
 */
final class ProblemReporter {
    private static final long REPORT_INTERVAL = Duration.ofMinutes(10).toNanos();
    /** Limits the reports per problem and interval, because names and addresses can be forged. */
    private static final int MAX_REPORTS = 5;

    /** A problem ends this long after its last occurrence. Unreachable peers are retried twice per second. */
    private static final long EXPIRY = Duration.ofSeconds(30).toNanos();

    /** The expiry for blocked ports, which is longer because a member of a large group is rarely contacted. */
    private static final long BLOCKED_PORT_EXPIRY = Duration.ofMinutes(30).toNanos();

    /** Limits the ongoing problems of each kind. */
    private static final int MAX_ONGOING = 64;

    private final Meter meter;
    private final BiConsumer<Problem, String> onReport;
    private final Consumer<List<PresentProblem>> onOngoingChange;
    private final Map<Problem, Map<Object, Long>> reportedAt = new EnumMap<>(Problem.class);
    private final Map<Problem, Map<Object, Ongoing>> ongoing = new EnumMap<>(Problem.class);
    private boolean changed;

    private static final class Ongoing {
        final String text;
        long seenAt;

        Ongoing(String text) {
            this.text = text;
        }
    }

    ProblemReporter(Meter meter, BiConsumer<Problem, String> onReport, Consumer<List<PresentProblem>> onOngoingChange) {
        this.meter = meter;
        this.onReport = onReport;
        this.onOngoingChange = onOngoingChange;
    }

    /**
     * Records an occurrence of a problem.
     *
     * @param about the affected member's name or address, each of which is reported separately; or the problem itself
     *     if there is no single one
     * @param message evaluated only when it is needed
     */
    void report(Problem problem, Object about, long now, Supplier<String> message) {
        meter.problem(problem);
        track(problem, about, now, message);
        Map<Object, Long> times = reportedAt.computeIfAbsent(problem, ignored -> new HashMap<>());
        times.values().removeIf(time -> now - time >= REPORT_INTERVAL);
        if (times.size() < MAX_REPORTS && times.putIfAbsent(about, now) == null) {
            onReport.accept(problem, message.get());
        }
    }

    private void track(Problem problem, Object about, long now, Supplier<String> message) {
        Map<Object, Ongoing> bySubject = ongoing.computeIfAbsent(problem, ignored -> new LinkedHashMap<>());
        Ongoing known = bySubject.get(about);
        if (known == null && bySubject.size() < MAX_ONGOING) {
            known = new Ongoing(message.get());
            bySubject.put(about, known);
            changed = true;
        }
        if (known != null) {
            known.seenAt = now;
        }
    }

    /** Ends a problem, if it is ongoing. */
    void resolve(Problem problem, Object about) {
        Map<Object, Ongoing> bySubject = ongoing.get(problem);
        changed |= bySubject != null && bySubject.remove(about) != null;
    }

    /** Ends the problem for all members except the named ones. */
    void retainSubjects(Problem problem, Set<String> names) {
        Map<Object, Ongoing> bySubject = ongoing.get(problem);
        changed |= bySubject != null && bySubject.keySet().retainAll(names);
    }

    /** Ends the problems that have expired, and publishes the list if it has changed. Call it every few seconds. */
    void publishChanges(long now) {
        if (ongoing.isEmpty() && !changed) {
            return; // runs in every loop iteration, so it must not allocate
        }
        ongoing.forEach((problem, bySubject) ->
                changed |= bySubject.values().removeIf(entry -> now - entry.seenAt >= expiry(problem)));
        if (changed) {
            changed = false;
            ongoing.values().removeIf(Map::isEmpty);
            List<PresentProblem> all = new ArrayList<>();
            ongoing.forEach((problem, bySubject) -> bySubject.forEach(
                    (about, entry) -> all.add(new PresentProblem(problem, formatSubject(about), entry.text))));
            onOngoingChange.accept(all);
        }
    }

    private static long expiry(Problem problem) {
        return problem == Problem.UDP_BLOCKED || problem == Problem.TCP_BLOCKED ? BLOCKED_PORT_EXPIRY : EXPIRY;
    }

    private static String formatSubject(Object about) {
        return switch (about) {
            case InetAddress address -> Endpoint.text(address);
            case Problem _ -> "";
            default -> about.toString();
        };
    }
}
