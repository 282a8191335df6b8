package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.regex.Pattern;

/** Points a fix to the chart values if it edits one of their objects, because the controller would revert the edit. */
final class ValuesAdvice {
    /** The output of {@link Phrases#l2Advertisements}. */
    private static final Pattern ADVERTISEMENTS = Pattern.compile("L2Advertisements? (\"[^\"]+\"(, | and )?)+");

    private ValuesAdvice() {}

    /** Appends that advice to the fix, if it applies. */
    static Cause addTo(Cause cause, ClusterSnapshot snapshot) {
        String kind = switch (cause.code()) {
            case POOL_EXHAUSTED,
                    SECOND_FAMILY_MISSING,
                    REQUEST_NOT_ALLOWED,
                    NODES_IN_POOL,
                    GATEWAY_ADDRESS,
                    BROADCAST_ADDRESS,
                    NETWORK_ADDRESS,
                    NOT_ON_LINK,
                    ADDRESS_CONFLICT,
                    DUPLICATE_ANSWER,
                    KERNEL_ANSWERS -> "IPAddressPool";
            case NO_ADVERTISEMENT, NO_INTERFACE, ANNOUNCED_OUTSIDE_SUBNET, CONFIGURATION_WARNING -> "L2Advertisement";
            // These codes have many causes, and only the fix shows which object it edits.
            case NO_ELIGIBLE_NODE, NO_LOCAL_ENDPOINT ->
                cause.remedy().contains("L2Advertisement")
                        ? "L2Advertisement"
                        : cause.remedy().contains(" pool") ? "IPAddressPool" : "";
            default -> cause.about().kind().equals("L2Advertisement") ? "L2Advertisement" : "";
        };
        List<String> objects = snapshot.installation().valuesObjects().stream()
                .filter(object -> object.startsWith(kind + " ")
                        && concerns(cause, kind, object.substring(kind.length() + 1), snapshot))
                .toList();
        return objects.isEmpty()
                ? cause
                : cause.fix(cause.remedy() + " To change " + Phrases.list(objects)
                        + ", edit the chart values and upgrade the release.");
    }

    /** An advertisement must be named. A cause that identifies no pool may concern any of them. */
    private static boolean concerns(Cause cause, String kind, String name, ClusterSnapshot snapshot) {
        if (kind.equals("L2Advertisement")) {
            return ADVERTISEMENTS
                    .matcher(cause.text() + " " + cause.remedy())
                    .results()
                    .anyMatch(names -> names.group().contains('"' + name + '"'));
        }
        if (kind.equals(cause.about().kind())) {
            return name.equals(cause.about().name());
        }
        return IpAddress.tryParse(cause.value())
                .flatMap(snapshot.config()::poolOf)
                .or(() -> snapshot.config().pool(cause.value()))
                .map(Pool::name)
                .orElse(name)
                .equals(name);
    }
}
