package dev.metallbj.lab.page;

import dev.metallbj.lab.browser.Browser;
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

/** Marks a test that needs Chromium. On a machine without it, the test is skipped and the reason is printed. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsBrowser.Condition.class)
@Tag("browser")
@interface NeedsBrowser {

    /** Disables the test if {@link Browser#missing} returns a reason. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Optional<String> missing = Browser.missing();
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("a browser is installed");
            }
            return ConditionEvaluationResult.disabled(missing.get());
        }
    }
}
