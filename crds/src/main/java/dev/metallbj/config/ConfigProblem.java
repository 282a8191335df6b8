package dev.metallbj.config;

import dev.metallbj.text.Truncation;

/**
 * A validation error in the configuration.
 *
 * @param rule the rule that is violated
 * @param object the kind, namespace and name of the object to correct
 * @param field the path of the field in the object, such as {@code spec.addresses[2]}
 * @param value the field's value, or empty if it is missing
 * @param explanation the error and the suggested fix, worded to follow the value
 */
public record ConfigProblem(Rule rule, String object, String field, String value, String explanation) {
    /** The classes of validation errors (behaviour 1), for tests and metrics. */
    public enum Rule {
        /** Two entries of {@code addresses} overlap, within a pool or across pools. */
        OVERLAP,
        /** Two pools have the same name. */
        DUPLICATE_POOL,
        /** A pool has no name. */
        NO_NAME,
        /** A pool has no addresses. */
        NO_ADDRESSES,
        /** A range starts after its end. */
        RANGE_REVERSED,
        /** An end of a range is not an address. */
        BAD_RANGE,
        /** An entry is neither a CIDR block nor a range. */
        BAD_CIDR,
        /** The ends of a range are in different IP families. */
        MIXED_FAMILIES,
        /** A namespace is listed twice. */
        DUPLICATE_NAMESPACE,
        /** A list contains two equivalent selectors. */
        DUPLICATE_SELECTOR,
        /** A pool is listed twice in an advertisement. */
        DUPLICATE_POOL_NAME,
        /** Two expressions of a selector, or two values of an expression, are the same. */
        DUPLICATE_EXPRESSION,
        /** A label name, label value or operator that Kubernetes does not accept. */
        BAD_SELECTOR,
        /** A referenced BFDProfile, Secret or community is missing or invalid. The fix may be in another object. */
        UNRESOLVED_REFERENCE,
        /** An aggregate route is larger than an entry of a pool. The fix may be in the pool. */
        AGGREGATE_TOO_LARGE,
        /** Any other error. */
        OTHER
    }

    /** The length at which a value is truncated. The longest valid one, an IPv6 range, has 81 characters. */
    private static final int MAX_VALUE_LENGTH = 120;

    /** The length at which an explanation is truncated. Only one that quotes a long value reaches it. */
    private static final int MAX_EXPLANATION_LENGTH = 600;

    /** Returns one sentence with the object, field, value and suggested fix. Long values are truncated. */
    @Override
    public String toString() {
        String shown = value.isEmpty() ? "" : " \"" + Truncation.truncate(value, MAX_VALUE_LENGTH) + "\"";
        return object + ": " + field + shown + " " + Truncation.truncate(explanation, MAX_EXPLANATION_LENGTH);
    }
}
