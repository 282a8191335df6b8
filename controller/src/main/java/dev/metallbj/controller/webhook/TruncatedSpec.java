package dev.metallbj.controller.webhook;

/**
 * Describes the part of a reviewed object's spec that was too large to read. Immutable.
 *
 * @param field the field in which the limit was reached, such as {@code spec.addresses}
 * @param skippedHash a hash of that part, which shows whether an update changes it
 */
public record TruncatedSpec(String field, int skippedHash) {
    /** The maximum number of JSON tokens in a spec. The review of an update contains two specs. */
    public static final int MAX_TOKENS = 20_000;
}
