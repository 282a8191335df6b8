package dev.metallbj.runtime.report;

import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import dev.metallbj.crd.ConfigurationState.Result;
import dev.metallbj.crd.ParsedConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The desired status of a ConfigurationState, without timestamps. Pure.
 *
 * @param summary the problems with their object, field, value and fix; empty if the configuration is valid
 * @param statements the configuration's condition, with the summary or the warnings, followed by any other conditions
 */
record DesiredConfigurationStatus(Result result, String summary, List<DesiredCondition> statements) {

    // The reasons are those of MetalLB 0.16, which dashboards rely on.
    private static final String REASON_VALID = "Reconciled";
    private static final String REASON_INVALID = "ConfigError";

    DesiredConfigurationStatus {
        statements = List.copyOf(statements);
    }

    /** Describes a parsed configuration with a condition of the given type. */
    static DesiredConfigurationStatus of(String type, ParsedConfig parsed) {
        return switch (parsed) {
            case ParsedConfig.Valid valid -> {
                String warnings = BoundedText.message(String.join("; ", valid.warnings()));
                yield new DesiredConfigurationStatus(
                        Result.VALID,
                        "",
                        List.of(new DesiredCondition(type, ConditionStatus.TRUE, REASON_VALID, warnings)));
            }
            case ParsedConfig.Invalid invalid -> {
                String summary = BoundedText.message(invalid.summary());
                yield new DesiredConfigurationStatus(
                        Result.INVALID,
                        summary,
                        List.of(new DesiredCondition(type, ConditionStatus.FALSE, REASON_INVALID, summary)));
            }
        };
    }

    /** Returns a copy with additional conditions. */
    DesiredConfigurationStatus with(List<DesiredCondition> others) {
        List<DesiredCondition> all = new ArrayList<>(statements);
        all.addAll(others);
        return new DesiredConfigurationStatus(result, summary, all);
    }

    /** Returns whether the stored status is equal to this one, ignoring timestamps. */
    boolean isIn(ConfigurationState.@Nullable Status stored) {
        return stored != null
                && stored.result() == result
                && stored.errorSummary().equals(summary)
                && stored.conditions().size() == statements.size()
                && statements.stream().allMatch(statement -> statement.isIn(stored));
    }

    /** Returns the conditions to write, which keep the transition times of the stored status if it exists. */
    List<Condition> conditions(ConfigurationState.@Nullable Status stored, Instant now) {
        return statements.stream()
                .map(statement -> statement.condition(stored, now))
                .toList();
    }
}
