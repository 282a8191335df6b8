package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Adapts problems to the view of one object. A problem groups many causes and quotes only one as an example, so the view
 * replaces that example with the object's own cause.
 */
final class OwnCauses {
    /** A node can have hundreds of causes in one problem. */
    private static final int MAX_QUOTED = 3;

    private record Affected(ServiceStatus status, Cause cause) {}

    private OwnCauses() {}

    /** Returns those of the problems or notes that affect these Services. */
    static List<Problem> ofServices(Diagnosis diagnosis, List<Problem> findings, List<ServiceStatus> services) {
        return findings.stream()
                .filter(problem -> services.stream().anyMatch(status -> status.has(problem)))
                .map(problem -> adapt(diagnosis, problem, affectedBy(problem, services)))
                .toList();
    }

    /** Adapts a problem of a node: to the causes about that node or, without any, to those of its Services. */
    static Problem ofNode(Diagnosis diagnosis, Problem problem, String node) {
        List<Affected> all = affectedBy(problem, diagnosis.services());
        ObjectName about = ObjectName.node(node);
        List<Affected> own =
                all.stream().filter(one -> one.cause.about().equals(about)).toList();
        if (own.isEmpty() && !problem.about().equals(about)) {
            own = all.stream().filter(one -> one.status.isOn(node)).toList();
        }
        return own.isEmpty() ? problem : adapt(diagnosis, problem, own);
    }

    private static List<Affected> affectedBy(Problem problem, List<ServiceStatus> services) {
        return services.stream()
                .flatMap(status -> status.causes().stream()
                        .filter(cause -> cause.id().equals(problem.id()))
                        .map(cause -> new Affected(status, cause)))
                .toList();
    }

    private static Problem adapt(Diagnosis diagnosis, Problem problem, List<Affected> own) {
        Cause first = own.getFirst().cause;
        Level level = own.stream().map(one -> one.cause.level()).reduce(first.level(), Level::worse);
        boolean isCommon = level == problem.level()
                && problem.text().endsWith(first.text())
                && affectedBy(problem, diagnosis.services()).stream()
                        .allMatch(one -> one.cause.text().equals(first.text()));
        Map<String, String> sentences = new LinkedHashMap<>();
        own.forEach(one -> sentences.computeIfAbsent(one.cause.text(), _ -> describe(diagnosis, one)));
        return new Problem(
                problem.id(),
                level,
                first.about(),
                problem.title(),
                isCommon
                        ? problem.text()
                        : sentences.values().stream().limit(MAX_QUOTED).collect(Collectors.joining(" ")),
                first.remedy(),
                problem.code(),
                first.value(),
                problem.serviceCount(),
                problem.services(),
                problem.docs());
    }

    private static String describe(Diagnosis diagnosis, Affected one) {
        if (!one.status.isBlocked() || !one.status.causes().getFirst().equals(one.cause)) {
            return one.cause.text();
        }
        // The status may cover only one IP, but the sentence is about the Service.
        ServiceStatus whole = diagnosis.service(one.status.service().key()).orElse(one.status);
        return whole.service().name() + " " + DetailsCommands.predicate(whole) + ": " + one.cause.text();
    }
}
