package dev.metallbj.controller.status.row;

import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.check.ServiceStatus.State;
import dev.metallbj.controller.status.problem.Check;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The overall health, and one line that describes it. */
public record Summary(Level level, String headline) {

    /** The result of a group of checks. */
    public record CheckRow(String name, Level level) {
        public static List<CheckRow> all(Diagnosis diagnosis) {
            return Stream.of(Check.values())
                    .map(check -> new CheckRow(check.title(), diagnosis.result(check)))
                    .toList();
        }
    }

    /** Identifies the installation. */
    public record InstallationRow(String namespace, String loadBalancerClass, String version) {
        public static InstallationRow of(ClusterSnapshot snapshot) {
            ClusterSnapshot.Installation installation = snapshot.installation();
            return new InstallationRow(
                    installation.namespace(), installation.loadBalancerClass(), installation.version());
        }
    }

    public static Summary of(Diagnosis diagnosis) {
        IpCounter ips = new IpCounter();
        Map<State, Integer> services = new EnumMap<>(State.class);
        for (ServiceStatus status : diagnosis.services()) {
            ips.add("assigned", status.service());
            ips.add(status.state(), status.service());
            services.merge(status.state(), 1, Integer::sum);
        }
        int assigned = ips.count("assigned");
        int pending = services.getOrDefault(State.WAITING, 0);
        int unknown = services.getOrDefault(State.UNKNOWN, 0);
        StringBuilder headline = new StringBuilder(
                assigned == 0
                        ? "No IPs assigned"
                        : diagnosis.knowsAnnouncements()
                                ? Phrases.number(ips.count(State.ANNOUNCED)) + " of " + Phrases.count(assigned, "IP")
                                        + " announced"
                                : Phrases.count(assigned, "IP") + " assigned, announcements unknown");
        // Problems that have their own phrase below are not counted again.
        List<Problem> others = diagnosis.problems().stream()
                .filter(problem -> problem.code() != ProblemCode.NO_ENDPOINTS
                        && !(problem.code().check() == Check.ALLOCATION && problem.level() == Level.ERROR))
                .toList();
        for (Level level : List.of(Level.ERROR, Level.WARNING)) {
            append(
                    headline,
                    ", ",
                    others.stream().filter(problem -> problem.level() == level).count(),
                    level.toString(),
                    level + "s");
        }
        append(headline, "; ", pending, "Service is pending", "Services are pending");
        append(
                headline,
                "; ",
                diagnosis.problems().stream()
                        .filter(problem -> problem.code() == ProblemCode.NO_ENDPOINTS)
                        .mapToInt(Problem::serviceCount)
                        .sum(),
                "Service has no ready endpoints",
                "Services have no ready endpoints");
        append(
                headline,
                "; ",
                diagnosis.knowsAnnouncements() ? unknown : 0,
                "Service is waiting for a speaker's report",
                "Services are waiting for a speaker's report");
        boolean isCertain = diagnosis.knowsAnnouncements() && unknown == 0 && pending == 0;
        return new Summary(
                Problem.worst(diagnosis.problems()).worse(isCertain ? Level.OK : Level.UNKNOWN), headline.toString());
    }

    private static void append(StringBuilder headline, String separator, long count, String singular, String plural) {
        if (count > 0) {
            headline.append(separator).append(Phrases.count(count, singular, plural));
        }
    }
}
