package dev.metallbj.crd;

import dev.metallbj.config.Config;
import dev.metallbj.config.ConfigProblem;
import java.util.List;
import java.util.stream.Stream;

/** The result of parsing the custom resources: either a configuration or its errors. */
public sealed interface ParsedConfig {
    /** Returns this result with the problems and warnings of other objects added, for reporting. */
    default ParsedConfig with(List<ConfigProblem> moreProblems, List<String> moreWarnings) {
        if (this instanceof Valid valid && moreProblems.isEmpty()) {
            return new Valid(
                    valid.config(),
                    Stream.concat(valid.warnings().stream(), moreWarnings.stream())
                            .toList());
        }
        List<ConfigProblem> own = this instanceof Invalid invalid ? invalid.problems() : List.of();
        return new Invalid(Stream.concat(own.stream(), moreProblems.stream()).toList());
    }

    /**
     * A valid configuration.
     *
     * @param warnings settings that are valid but probably unintended, such as a reference to an unknown pool; they are
     *     logged once
     */
    record Valid(Config config, List<String> warnings) implements ParsedConfig {
        public Valid {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * An invalid configuration. The controller then uses {@link ConfigParser#parsePartially}, and speakers use
     * {@link ConfigParser#parseUsable}.
     *
     * @param problems all problems found, so that users can fix them in one step; never empty
     */
    record Invalid(List<ConfigProblem> problems) implements ParsedConfig {
        /** Keeps the summary readable. A Kubernetes Event holds only 1,024 bytes of it anyway. */
        private static final int MAX_PROBLEMS_IN_SUMMARY = 10;

        public Invalid {
            problems = List.copyOf(problems);
        }

        /** Returns one line with the first problems and the number of remaining ones. */
        public String summary() {
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < Math.min(problems.size(), MAX_PROBLEMS_IN_SUMMARY); i++) {
                text.append(i == 0 ? "" : "; ").append(problems.get(i));
            }
            int rest = problems.size() - MAX_PROBLEMS_IN_SUMMARY;
            return rest <= 0 ? text.toString() : text + "; and " + rest + " more";
        }
    }
}
