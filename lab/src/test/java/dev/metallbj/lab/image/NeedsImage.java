package dev.metallbj.lab.image;

import dev.metallbj.lab.Requirements;
import dev.metallbj.lab.linux.Commands;
import dev.metallbj.lab.project.ProjectFiles;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a test of the image, which only {@code make e2e} runs. It is skipped, with a reason, if the image or runc is
 * missing.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("e2e")
@ExtendWith(NeedsImage.Condition.class)
public @interface NeedsImage {

    /** Checks the prerequisites. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Optional<String> missing =
                    Requirements.check().or(Condition::checkImage).or(Condition::checkRunc);
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("the image can be started");
            }
            return ConditionEvaluationResult.disabled(missing.get());
        }

        private static Optional<String> checkImage() {
            return Files.exists(ProjectFiles.image())
                    ? Optional.empty()
                    : Optional.of("there is no " + ProjectFiles.image() + "; run make image");
        }

        private static Optional<String> checkRunc() {
            return Commands.find("runc").isPresent()
                    ? Optional.empty()
                    : Optional.of("the command runc is missing; Debian: apt-get install runc");
        }
    }
}
