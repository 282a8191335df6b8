package dev.metallbj.runtime.report;

import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.ConfigurationState.Condition;
import dev.metallbj.crd.ConfigurationState.ConditionStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The desired state of one ConfigurationState condition, without its timestamp. Pure. */
record DesiredCondition(String type, ConditionStatus status, String reason, String message) {

    /** Returns whether the stored status has this condition, ignoring its timestamp. */
    boolean isIn(ConfigurationState.@Nullable Status stored) {
        if (stored != null) {
            for (Condition condition : stored.conditions()) {
                if (hasSameStatus(condition)
                        && condition.reason().equals(reason)
                        && condition.message().equals(message)
                        && condition.observedGeneration() == null) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean hasSameStatus(Condition stored) {
        return stored.type().equals(type) && stored.status() == status;
    }

    /** Returns the condition to write, given the stored status if it exists. */
    Condition condition(ConfigurationState.@Nullable Status stored, Instant now) {
        return new Condition(type, status, null, transitionTime(stored, now), reason, message);
    }

    /** Returns the transition time, which a change of only the message does not affect. */
    private String transitionTime(ConfigurationState.@Nullable Status stored, Instant now) {
        if (stored != null) {
            for (Condition condition : stored.conditions()) {
                if (hasSameStatus(condition)) {
                    return condition.lastTransitionTime();
                }
            }
        }
        return now.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
