package dev.metallbj.lab.cluster;

import dev.metallbj.lab.project.ProjectFiles;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Marks a test on a real cluster, which only {@code make e2e} runs. It is skipped, with a reason, if the machine cannot
 * run one.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("e2e")
@ExtendWith(NeedsCluster.Condition.class)
public @interface NeedsCluster {

    /** Checks the {@link ClusterRequirements} and that the image is built. */
    final class Condition implements ExecutionCondition {
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            Optional<String> missing = ClusterRequirements.check().or(Condition::checkImage);
            if (missing.isEmpty()) {
                return ConditionEvaluationResult.enabled("a cluster can be built");
            }
            return ConditionEvaluationResult.disabled(missing.get());
        }

        private static Optional<String> checkImage() {
            Path image = ProjectFiles.image();
            return Files.exists(image) ? Optional.empty() : Optional.of("there is no " + image + "; run make image");
        }
    }
}
