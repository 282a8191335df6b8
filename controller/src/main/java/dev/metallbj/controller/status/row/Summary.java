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
        boolean isKnown = diagnosis.knowsAnnouncements();
        String total = Phrases.count(assigned, "IP");
        String announced = isKnown
                ? Phrases.number(ips.count(State.ANNOUNCED)) + " of " + total + " announced"
                : total + " assigned, announcements unknown";
        int errors = 0;
        int warnings = 0;
        int withoutEndpoints = 0;
        // Pending Services and missing endpoints have their own phrases, and are not counted again.
        for (Problem problem : diagnosis.problems()) {
            if (problem.code() == ProblemCode.NO_ENDPOINTS) {
                withoutEndpoints = problem.serviceCount();
            } else if (problem.level() == Level.WARNING) {
                warnings++;
            } else if (problem.code().check() != Check.ALLOCATION) {
                errors++;
            }
        }
        String headline = (assigned == 0 ? "No IPs assigned" : announced)
                + (errors == 0 ? "" : ", " + Phrases.count(errors, "error"))
                + (warnings == 0 ? "" : ", " + Phrases.count(warnings, "warning"))
                + services(pending, "is", "are", "pending")
                + services(withoutEndpoints, "has", "have", "no ready endpoints")
                + services(isKnown ? unknown : 0, "is", "are", "waiting for a speaker's report");
        boolean isCertain = isKnown && unknown == 0 && pending == 0;
        return new Summary(Problem.worst(diagnosis.problems()).worse(isCertain ? Level.OK : Level.UNKNOWN), headline);
    }

    private static String services(int count, String singular, String plural, String rest) {
        return count == 0 ? "" : "; " + Phrases.count(count, "Service " + singular, "Services " + plural) + " " + rest;
    }
}
