package dev.metallbj.lab;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Marks a test that creates network namespaces. It is skipped, with a reason, if the machine cannot do that. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsLab.Condition.class)
@Tag("netns")
public @interface NeedsLab {

    /** Checks the {@link Requirements}. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Optional<String> missing = Requirements.check();
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("a lab can be built");
            }
            return ConditionEvaluationResult.disabled(missing.get());
        }
    }
}
