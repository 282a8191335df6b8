package dev.metallbj.speaker.bgp.successor;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.function.Predicate;

/** Evaluates a Pod spec's node selector, required node affinity and tolerations as the DaemonSet controller does. */
final class PodPlacement {
    /** The DaemonSet controller adds tolerations for these taints to every Pod in the host network. */
    private static final Set<String> ALWAYS_TOLERATED = Set.of(
            "node.kubernetes.io/not-ready",
            "node.kubernetes.io/unreachable",
            "node.kubernetes.io/disk-pressure",
            "node.kubernetes.io/memory-pressure",
            "node.kubernetes.io/pid-pressure",
            "node.kubernetes.io/unschedulable",
            "node.kubernetes.io/network-unavailable");

    private PodPlacement() {}

    /** Returns whether a new Pod with this spec may be placed on the Node. */
    static boolean allows(JsonNode podSpec, JsonNode node) {
        JsonNode labels = node.at("/metadata/labels");
        JsonNode terms =
                podSpec.at("/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms");
        return podSpec.path("nodeSelector")
                        .propertyStream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
                && (terms.isMissingNode() || terms.valueStream().anyMatch(term -> matches(term, node)))
                && node.at("/spec/taints").valueStream().allMatch(taint -> tolerates(podSpec, taint));
    }

    private static boolean matches(JsonNode term, JsonNode node) {
        JsonNode expressions = term.path("matchExpressions");
        JsonNode fields = term.path("matchFields");
        JsonNode labels = node.at("/metadata/labels");
        // An empty term matches no node. The only field that a term may use is the name.
        return !(expressions.isEmpty() && fields.isEmpty())
                && expressions
                        .valueStream()
                        .allMatch(rule -> satisfies(labels.path(rule.path("key").asText()), rule))
                && fields.valueStream().allMatch(rule -> satisfies(node.at("/metadata/name"), rule));
    }

    private static boolean satisfies(JsonNode value, JsonNode requirement) {
        JsonNode values = requirement.path("values");
        return switch (requirement.path("operator").asText()) {
            case "In" -> values.valueStream().anyMatch(value::equals);
            case "NotIn" -> values.valueStream().noneMatch(value::equals);
            case "Exists" -> !value.isMissingNode();
            case "DoesNotExist" -> value.isMissingNode();
            case "Gt" -> isGreater(value, values.path(0));
            case "Lt" -> isGreater(values.path(0), value);
            default -> false;
        };
    }

    private static boolean tolerates(JsonNode podSpec, JsonNode taint) {
        if (taint.path("effect").asText().equals("PreferNoSchedule")
                || ALWAYS_TOLERATED.contains(taint.path("key").asText())) {
            return true;
        }
        return podSpec.path("tolerations").valueStream().anyMatch(toleration -> {
            Predicate<String> same = field ->
                    toleration.path(field).asText().equals(taint.path(field).asText());
            Predicate<String> emptyOrSame =
                    same.or(field -> toleration.path(field).asText().isEmpty());
            return emptyOrSame.test("key")
                    && emptyOrSame.test("effect")
                    && (toleration.path("operator").asText().equals("Exists") || same.test("value"));
        });
    }

    private static boolean isGreater(JsonNode first, JsonNode second) {
        try {
            return Long.parseLong(first.asText()) > Long.parseLong(second.asText());
        } catch (NumberFormatException _) {
            return false;
        }
    }
}
