package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import java.util.List;

/** Points a fix to the chart values if it edits one of their objects, because the controller would revert the edit. */
final class ValuesAdvice {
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
            case NO_ADVERTISEMENT, NO_INTERFACE, ANNOUNCED_OUTSIDE_SUBNET -> "L2Advertisement";
            // These codes have many causes, and only the fix shows which object it edits.
            case NO_ELIGIBLE_NODE, NO_LOCAL_ENDPOINT ->
                cause.remedy().contains("L2Advertisement")
                        ? "L2Advertisement"
                        : cause.remedy().contains(" pool") ? "IPAddressPool" : "";
            default -> cause.about().kind().equals("L2Advertisement") ? "L2Advertisement" : "";
        };
        List<String> objects = snapshot.installation().valuesObjects().stream()
                .filter(object -> kind.equals(cause.about().kind())
                        ? object.equals(kind + " " + cause.about().name())
                        : object.startsWith(kind + " "))
                .toList();
        return objects.isEmpty()
                ? cause
                : cause.fix(cause.remedy() + " To change " + Phrases.list(objects)
                        + ", edit the chart values and upgrade the release.");
    }
}
