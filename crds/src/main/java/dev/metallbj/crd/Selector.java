package dev.metallbj.crd;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import java.util.List;
import java.util.Map;

/**
 * An unvalidated label selector. {@link dev.metallbj.config.LabelSelector} is its validated form.
 *
 * @param matchLabels the required labels; the value {@code *} means that the label exists (behaviour 1.5)
 * @param matchExpressions additional requirements, all of which must be met
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Selector(
        @JsonPropertyDescription("Labels and their required values. All must match. The value * matches any value,"
                + " provided that the label exists.")
        Map<String, String> matchLabels,

        @JsonPropertyDescription("Label requirements. All must be met, in addition to matchLabels.")
        List<Expression> matchExpressions) {
    static final Selector EVERYTHING = new Selector(Map.of(), List.of());

    public Selector {
        matchLabels = requireNonNullElse(matchLabels, Map.of());
        matchExpressions = requireNonNullElse(matchExpressions, List.of());
    }

    /**
     * One condition on one label.
     *
     * @param operator {@code In}, {@code NotIn}, {@code Exists} or {@code DoesNotExist} in a valid object
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Expression(
            @Required @JsonPropertyDescription("The label key.")
            String key,

            @Required
            @JsonPropertyDescription("In: the label has one of the values. NotIn: the label has none of the values, or"
                    + " does not exist. Exists and DoesNotExist: the label exists or does not exist,"
                    + " regardless of its value.")
            String operator,

            @JsonPropertyDescription(
                    "The label values. In and NotIn require at least one value; Exists and DoesNotExist"
                            + " allow none.")
            List<String> values) {
        public Expression {
            key = requireNonNullElse(key, "");
            operator = requireNonNullElse(operator, "");
            values = requireNonNullElse(values, List.of());
        }
    }
}
