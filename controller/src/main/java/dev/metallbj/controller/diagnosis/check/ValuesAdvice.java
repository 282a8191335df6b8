package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.Config;
import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Set;

/** Points a fix to the chart values if it edits one of their objects, because the controller would revert the edit. */
final class ValuesAdvice {
    /** The codes whose fix always edits a pool. Other causes name their objects in {@link Cause#edits}. */
    private static final Set<ProblemCode> POOL_CODES = Set.of(
            ProblemCode.POOL_EXHAUSTED,
            ProblemCode.SECOND_FAMILY_MISSING,
            ProblemCode.REQUEST_NOT_ALLOWED,
            ProblemCode.NODES_IN_POOL,
            ProblemCode.GATEWAY_ADDRESS,
            ProblemCode.BROADCAST_ADDRESS,
            ProblemCode.NETWORK_ADDRESS,
            ProblemCode.NOT_ON_LINK,
            ProblemCode.ADDRESS_CONFLICT,
            ProblemCode.DUPLICATE_ANSWER,
            ProblemCode.KERNEL_ANSWERS);

    private ValuesAdvice() {}

    /** Appends that advice to the fix, if it applies. */
    static Cause addTo(Cause cause, ClusterSnapshot snapshot) {
        List<ObjectName> edits =
                POOL_CODES.contains(cause.code()) ? List.of(poolOf(cause, snapshot.config())) : cause.edits();
        List<String> objects = snapshot.installation().valuesObjects().stream()
                .filter(object -> edits.stream().anyMatch(edited -> matches(edited, object)))
                .toList();
        return objects.isEmpty()
                ? cause
                : cause.fix(cause.remedy() + " To change " + Phrases.list(objects)
                        + ", edit the chart values and upgrade the release.");
    }

    private static boolean matches(ObjectName edited, String valuesObject) {
        String name = edited.kind() + " " + edited.name();
        return edited.equals(ObjectName.ANY_POOL) ? valuesObject.startsWith(name) : valuesObject.equals(name);
    }

    private static ObjectName poolOf(Cause cause, Config config) {
        if (cause.about().kind().equals(ObjectName.ANY_POOL.kind())) {
            return cause.about();
        }
        return IpAddress.tryParse(cause.value())
                .flatMap(config::poolOf)
                .or(() -> config.pool(cause.value()))
                .map(Pool::name)
                .map(ObjectName::pool)
                .orElse(ObjectName.ANY_POOL);
    }
}
