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

/** A test that looks at a page; skipped, with the reason printed, on a machine without Chromium. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsBrowser.Condition.class)
@Tag("browser")
@interface NeedsBrowser {

    /** Asks {@link Browser#missing}. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Optional<String> missing = Browser.missing();
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("there is a browser");
            }
            return ConditionEvaluationResult.disabled(missing.get());
        }
    }
}
