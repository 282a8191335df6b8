package dev.metallbj.crd;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Singular;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The custom resource in which one component, {@code controller} or {@code speaker-<node>}, reports whether the
 * configuration is valid (behaviour 1.4).
 */
@JsonClassDescription("Reports whether the controller or a speaker can use the current configuration. Each component"
        + " writes its own ConfigurationState.")
@Group(MetallbResource.GROUP)
@Version(MetallbResource.VERSION)
@Plural("configurationstates")
@Singular("configurationstate")
@AdditionalPrinterColumn(name = "Result", jsonPath = ".status.result")
@AdditionalPrinterColumn(name = "ErrorSummary", jsonPath = ".status.errorSummary")
@AdditionalPrinterColumn(
        name = "Age",
        jsonPath = ".metadata.creationTimestamp",
        type = AdditionalPrinterColumn.Type.DATE)
public final class ConfigurationState extends MetallbResource {
    private @Nullable Status status;

    /** Returns the status, or null if it has not been written yet. */
    @JsonPropertyDescription("The configuration status that the component reports.")
    public @Nullable Status getStatus() {
        return status;
    }

    public void setStatus(@Nullable Status status) {
        this.status = status;
    }

    /** Whether the configuration can be used. */
    public enum Result {
        @JsonProperty("Valid")
        VALID,
        @JsonProperty("Invalid")
        INVALID,
        @JsonProperty("Unknown")
        UNKNOWN
    }

    /**
     * The component's report.
     *
     * @param errorSummary empty unless the result is {@link Result#INVALID}
     */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Status(
            @JsonPropertyDescription("Whether the configuration is valid for the component.")
            Result result,

            @JsonPropertyDescription("The configuration errors, each with the object, field, value and suggested fix."
                    + " Empty if there are no errors.")
            String errorSummary,

            @JsonPropertyDescription("The status of each part of the component, as conditions.")
            List<Condition> conditions) {
        public Status {
            result = requireNonNullElse(result, Result.UNKNOWN);
            errorSummary = requireNonNullElse(errorSummary, "");
            conditions = requireNonNullElse(conditions, List.of());
        }
    }

    /** The status of a condition. */
    public enum ConditionStatus {
        @JsonProperty("True")
        TRUE,
        @JsonProperty("False")
        FALSE,
        @JsonProperty("Unknown")
        UNKNOWN
    }

    /**
     * A standard Kubernetes condition, with the limits of {@code metav1.Condition}.
     *
     * @param observedGeneration null if the condition is not about a single object
     * @param lastTransitionTime in RFC 3339 format, in UTC
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Condition(
            @Required
            @Size(max = 316)
            @Pattern(
                    "^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$")
            @JsonPropertyDescription("Type of the condition in CamelCase.")
            String type,

            @Required @JsonPropertyDescription("Status of the condition.")
            ConditionStatus status,

            @Min(0) @JsonPropertyDescription("The metadata.generation that the condition was based on.") @Nullable
            Long observedGeneration,

            @Required @JsonPropertyDescription("When the status last changed.")
            String lastTransitionTime,

            @Required
            @Size(min = 1, max = 1024)
            @Pattern("^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$")
            @JsonPropertyDescription("Machine-readable reason for the last transition, in CamelCase.")
            String reason,

            @Required @Size(max = 32768) @JsonPropertyDescription("Human-readable details. May be empty.")
            String message) {}
}
