package dev.metallbj.crd.bgp;

import dev.metallbj.config.ConfigProblem;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.crd.ProblemList;
import dev.metallbj.crd.Selector;
import dev.metallbj.crd.SelectorReader;
import dev.metallbj.text.Whitespace;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Provides the field checks that all BGP resources share, and collects the problems and warnings of one object. */
final class FieldValidator {
    static final long MAX_UINT32 = 0xffff_ffffL;
    static final String NODE_SELECTORS = "spec.nodeSelectors";

    private final BgpResource<?> resource;
    private final ProblemList found;
    private final List<ConfigProblem> warnings = new ArrayList<>();

    FieldValidator(BgpResource<?> resource) {
        this.resource = resource;
        this.found = new ProblemList(resource.describe(), new ArrayList<>());
    }

    /**
     * Returns the problems. If there are schema violations, it returns only those, because the omitted fields can cause
     * follow-up errors.
     */
    List<ConfigProblem> problems() {
        if (resource.violations().isEmpty()) {
            return found.all();
        }
        return resource.violations().stream()
                .map(violation -> new ConfigProblem(
                        ConfigProblem.Rule.OTHER,
                        found.object(),
                        violation.field(),
                        violation.value(),
                        violation.explanation()))
                .toList();
    }

    List<ConfigProblem> warnings() {
        return warnings;
    }

    /**
     * Returns whether the object certainly does not select the node. The result is false if its selectors are invalid.
     */
    boolean excludes(List<LabelSelector> nodeSelectors, Map<String, String> nodeLabels) {
        return !LabelSelector.matchesAnyOrEmpty(nodeSelectors, nodeLabels)
                && Stream.concat(problems().stream(), found.all().stream())
                        .noneMatch(problem -> problem.field().startsWith(NODE_SELECTORS));
    }

    void reject(String field, Object value, String explanation) {
        found.add(ConfigProblem.Rule.OTHER, field, value.toString(), explanation);
    }

    void rejectAggregate(String field, int length, String explanation) {
        found.add(ConfigProblem.Rule.AGGREGATE_TOO_LARGE, field, Integer.toString(length), explanation);
    }

    void unresolved(String field, String name, String explanation) {
        found.add(ConfigProblem.Rule.UNRESOLVED_REFERENCE, field, name, explanation);
    }

    /** Records a likely mistake. The explanation ends with a semicolon and the suggested fix. */
    void warn(String field, Object value, String explanation) {
        warnings.add(new ConfigProblem(ConfigProblem.Rule.OTHER, found.object(), field, value.toString(), explanation));
    }

    /** Returns the number, or {@code otherwise} if it is omitted or out of range. */
    long number(String field, @Nullable Long value, long min, long max, long otherwise) {
        if (value == null) {
            return otherwise;
        }
        if (value < min || value > max) {
            reject(field, value, "is out of range; it must be " + min + " to " + max);
            return otherwise;
        }
        return value;
    }

    /** Returns the names without surrounding whitespace, and rejects duplicates. */
    List<String> names(String field, List<String> names) {
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < names.size(); i++) {
            if (!seen.add(names.get(i))) {
                reject(field + "[" + i + "]", names.get(i), "is listed twice; remove one");
            }
        }
        return names.stream().map(Whitespace::trim).toList();
    }

    List<LabelSelector> selectors(String field, List<Selector> selectors) {
        return new SelectorReader(found).readList(field, selectors);
    }
}
