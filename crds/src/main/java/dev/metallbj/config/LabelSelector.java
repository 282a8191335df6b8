package dev.metallbj.config;

import static dev.metallbj.config.ConfigProblem.Rule.BAD_SELECTOR;
import static dev.metallbj.config.ConfigProblem.Rule.DUPLICATE_EXPRESSION;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A Kubernetes label selector. All requirements must be met, so a selector without any matches everything.
 *
 * <p>As an extension, the value {@code *} in {@code matchLabels} means that the label exists (behaviour 1.5).
 *
 * @param requirements those of both {@code matchLabels} and {@code matchExpressions}
 */
public record LabelSelector(List<Requirement> requirements) {
    /** Selects everything. */
    public static final LabelSelector EVERYTHING = new LabelSelector(List.of());

    /** The operators of {@code matchExpressions}, with their Kubernetes names. */
    public enum Operator {
        IN("In"),
        NOT_IN("NotIn"),
        EXISTS("Exists"),
        DOES_NOT_EXIST("DoesNotExist");

        private final String text;

        Operator(String text) {
            this.text = text;
        }

        private static Operator parse(String text) throws InvalidTextException {
            for (Operator operator : values()) {
                if (operator.text.equals(text)) {
                    return operator;
                }
            }
            throw new InvalidTextException(
                    BAD_SELECTOR,
                    "has the unknown operator \"" + text + "\"; it must be In, NotIn, Exists or DoesNotExist");
        }

        private boolean takesValues() {
            return this == IN || this == NOT_IN;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /**
     * One condition on one label.
     *
     * @param key the label's name
     * @param values at least one for {@code In} and {@code NotIn}, none otherwise
     */
    public record Requirement(String key, Operator operator, Set<String> values) {
        /** The wildcard in {@code matchLabels}. It is unambiguous, because it is not a valid label value. */
        private static final String ANY_VALUE = "*";

        public Requirement {
            values = Set.copyOf(values);
        }

        /**
         * Converts an entry of {@code matchLabels}.
         *
         * @throws InvalidTextException if the label name or value is invalid
         */
        public static Requirement ofLabel(String key, String value) throws InvalidTextException {
            LabelSyntax.checkKey(key);
            if (value.equals(ANY_VALUE)) {
                return new Requirement(key, Operator.EXISTS, Set.of());
            }
            LabelSyntax.checkValue(value);
            return new Requirement(key, Operator.IN, Set.of(value));
        }

        /**
         * Converts an entry of {@code matchExpressions}.
         *
         * @throws InvalidTextException if the label name, a value or the operator is invalid, or the values do not suit
         *     the operator
         */
        public static Requirement ofExpression(String key, String operator, Collection<String> values)
                throws InvalidTextException {
            LabelSyntax.checkKey(key);
            Operator known = Operator.parse(operator);
            if (known.takesValues() == values.isEmpty()) {
                throw new InvalidTextException(
                        BAD_SELECTOR,
                        known.takesValues()
                                ? "has no values; " + known + " needs at least one"
                                : "has values; " + known + " takes none");
            }
            for (String value : values) {
                LabelSyntax.checkValue(value);
            }
            Set<String> distinct = new HashSet<>(values);
            if (distinct.size() < values.size()) {
                throw new InvalidTextException(DUPLICATE_EXPRESSION, "lists a value twice; remove one");
            }
            return new Requirement(key, known, distinct);
        }

        /** As in Kubernetes, {@code NotIn} also matches if the label is missing. */
        boolean matches(Map<String, String> labels) {
            String value = labels.get(key);
            return switch (operator) {
                case IN -> value != null && values.contains(value);
                case NOT_IN -> value == null || !values.contains(value);
                case EXISTS -> value != null;
                case DOES_NOT_EXIST -> value == null;
            };
        }

        /** Returns the requirement in the syntax of {@code kubectl --selector}. */
        @Override
        public String toString() {
            return switch (operator) {
                case IN -> values.size() == 1 ? key + "=" + values.iterator().next() : key + " in " + list();
                case NOT_IN -> key + " notin " + list();
                case EXISTS -> key;
                case DOES_NOT_EXIST -> "!" + key;
            };
        }

        private String list() {
            return "(" + String.join(",", new TreeSet<>(values)) + ")";
        }
    }

    public LabelSelector {
        requirements = List.copyOf(requirements);
    }

    public boolean matches(Map<String, String> labels) {
        for (Requirement requirement : requirements) {
            if (!requirement.matches(labels)) {
                return false;
            }
        }
        return true;
    }

    /** Returns the selector in the syntax of {@code kubectl --selector}, or empty if it matches everything. */
    @Override
    public String toString() {
        return requirements.stream().map(Requirement::toString).collect(Collectors.joining(","));
    }

    /** Returns whether one of the selectors matches. An empty list imposes no restriction, so it matches too. */
    public static boolean matchesAnyOrEmpty(List<LabelSelector> selectors, Map<String, String> labels) {
        if (selectors.isEmpty()) {
            return true;
        }
        for (LabelSelector selector : selectors) {
            if (selector.matches(labels)) {
                return true;
            }
        }
        return false;
    }
}
