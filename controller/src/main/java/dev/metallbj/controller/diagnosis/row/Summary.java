package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.check.ServiceStatus.State;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import java.util.Collections;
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
            ips.add("assigned", status.service(), status.service().addresses());
            ips.add("announced", status.service(), status.announced());
            services.merge(status.state(), 1, Integer::sum);
        }
        int assigned = ips.count("assigned");
        int pending = services.getOrDefault(State.WAITING, 0);
        int unknown = services.getOrDefault(State.UNKNOWN, 0);
        boolean isKnown = diagnosis.knowsAnnouncements();
        String total = Phrases.count(assigned, "IP");
        String announced = isKnown
                ? Phrases.number(ips.count("announced")) + " of " + total + " announced"
                : total + " assigned, announcements unknown";
        int errors =
                diagnosis.problems(problem -> problem.level() == Level.ERROR).size();
        int warnings = diagnosis.problems().size() - errors;
        List<Level> checks = Stream.of(Check.values()).map(diagnosis::result).toList();
        String withoutIps = diagnosis.snapshot().hasLoaded(Topic.SERVICES)
                ? "No IPs assigned"
                : "Status unknown until the controller has loaded " + Topic.SERVICES.phrase();
        String headline = (assigned == 0 ? withoutIps : announced)
                + (errors == 0 ? "" : ", " + Phrases.count(errors, "error"))
                + (warnings == 0 ? "" : ", " + Phrases.count(warnings, "warning"))
                + services(pending, "is", "are", "pending")
                + services(
                        affected(diagnosis.problems(), ProblemCode.NO_ENDPOINTS), "has", "have", "no ready endpoints")
                + services(affected(diagnosis.notes(), ProblemCode.SCALED_TO_ZERO), "has", "have", "no Pods")
                + services(isKnown ? unknown : 0, "is", "are", "waiting for a speaker's report")
                + (isKnown && unknown + pending == 0 ? unknownChecks(diagnosis, checks) : "");
        // A Service without Pods may be scaled to zero, or may be down.
        boolean isAnyIdle = diagnosis.services().stream().anyMatch(ServiceStatus::isIdle);
        return new Summary(Collections.max(checks).worse(isAnyIdle ? Level.NOTE : Level.OK), headline);
    }

    /** Returns the summary for the plugin's JSON and YAML output, in which a note leaves the level {@code ok}. */
    public Summary forScripts() {
        return level == Level.NOTE ? new Summary(Level.OK, headline) : this;
    }

    private static String unknownChecks(Diagnosis diagnosis, List<Level> checks) {
        int lacking = Collections.frequency(
                Stream.of(Check.values()).map(diagnosis::resultSoFar).toList(), Level.UNKNOWN);
        int undecided = Collections.frequency(checks, Level.UNKNOWN) - lacking;
        return (lacking == 0 ? "" : "; " + Phrases.count(lacking, "check lacks", "checks lack") + " data")
                + (undecided == 0
                        ? ""
                        : "; " + Phrases.count(undecided, "check has", "checks have") + " no result yet");
    }

    private static int affected(List<Problem> findings, ProblemCode code) {
        return findings.stream()
                .filter(finding -> finding.code() == code)
                .mapToInt(Problem::serviceCount)
                .sum();
    }

    private static String services(int count, String singular, String plural, String rest) {
        return count == 0 ? "" : "; " + Phrases.count(count, "Service " + singular, "Services " + plural) + " " + rest;
    }
}
