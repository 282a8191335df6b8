package dev.metallbj.crd;

import static dev.metallbj.config.ConfigProblem.Rule.DUPLICATE_EXPRESSION;
import static dev.metallbj.config.ConfigProblem.Rule.DUPLICATE_SELECTOR;

import dev.metallbj.config.InvalidTextException;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.LabelSelector.Requirement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Validates the selectors of one object and converts them to {@link LabelSelector}s. After an error, it records the
 * problem and continues.
 */
public final class SelectorReader {
    // The key for detecting duplicates. A matchLabels entry and an In expression with one value count as different.
    private record SelectorKey(Map<String, String> labels, List<Requirement> expressions) {}

    private record ParsedSelector(SelectorKey key, LabelSelector selector) {}

    private final ProblemList problems;

    public SelectorReader(ProblemList problems) {
        this.problems = problems;
    }

    /** Reads a list of selectors and rejects duplicates. */
    public List<LabelSelector> readList(String field, List<Selector> selectors) {
        Map<SelectorKey, Integer> seen = new HashMap<>();
        List<LabelSelector> read = new ArrayList<>(selectors.size());
        for (int i = 0; i < selectors.size(); i++) {
            ParsedSelector checked = check(field + "[" + i + "]", selectors.get(i), true);
            Integer before = seen.putIfAbsent(checked.key(), i);
            if (before != null) {
                problems.add(
                        DUPLICATE_SELECTOR,
                        field + "[" + i + "]",
                        checked.selector().toString(),
                        "is the same as " + field + "[" + before + "]; remove one");
            }
            read.add(checked.selector());
        }
        return read;
    }

    /** Reads the selector of a preference. As in MetalLB, it may contain duplicate expressions. */
    LabelSelector read(String field, Selector selector) {
        return check(field, selector, false).selector();
    }

    private ParsedSelector check(String field, Selector selector, boolean rejectDuplicates) {
        List<Requirement> all = new ArrayList<>();
        for (Map.Entry<String, String> label : new TreeMap<>(selector.matchLabels()).entrySet()) {
            try {
                all.add(Requirement.ofLabel(label.getKey(), label.getValue()));
            } catch (InvalidTextException e) {
                problems.add(e, field + ".matchLabels", label.getKey() + ": " + label.getValue());
                all.add(hasLabel(label.getKey()));
            }
        }
        List<Requirement> expressions =
                checkExpressions(field + ".matchExpressions", selector.matchExpressions(), rejectDuplicates);
        all.addAll(expressions);
        return new ParsedSelector(new SelectorKey(selector.matchLabels(), expressions), new LabelSelector(all));
    }

    private List<Requirement> checkExpressions(
            String field, List<Selector.Expression> expressions, boolean rejectDuplicates) {
        List<Requirement> read = new ArrayList<>(expressions.size());
        for (int i = 0; i < expressions.size(); i++) {
            Selector.Expression expression = expressions.get(i);
            String place = field + "[" + i + "]";
            String text = expression.key() + " " + expression.operator() + " " + expression.values();
            try {
                Requirement requirement =
                        Requirement.ofExpression(expression.key(), expression.operator(), expression.values());
                if (rejectDuplicates && read.contains(requirement)) {
                    problems.add(DUPLICATE_EXPRESSION, place, text, "is listed twice in this selector; remove one");
                }
                read.add(requirement);
            } catch (InvalidTextException e) {
                problems.add(e, place, text);
                if (!expression.operator().toLowerCase(Locale.ROOT).contains("not")) {
                    read.add(hasLabel(expression.key()));
                }
            }
        }
        return read;
    }

    /** Stands for a malformed requirement, so that an invalid pool delays only the Services that it may be meant for. */
    private static Requirement hasLabel(String key) {
        return new Requirement(key, LabelSelector.Operator.EXISTS, Set.of());
    }
}
