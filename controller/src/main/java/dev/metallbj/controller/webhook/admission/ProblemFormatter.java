package dev.metallbj.controller.webhook.admission;

import dev.metallbj.config.ConfigProblem;
import java.util.ArrayList;
import java.util.List;

/** Formats configuration problems as one message. Pure. */
final class ProblemFormatter {
    private static final int MAX_PROBLEMS = 100;

    /** A problem quotes the user's value, which can have any length. */
    private static final int MAX_LINE_LENGTH = 1_000;

    private ProblemFormatter() {}

    /** Returns the problems that the object has or introduces. */
    static List<ConfigProblem> of(String object, List<ConfigProblem> all) {
        return all.stream().filter(problem -> problem.object().equals(object)).toList();
    }

    /** Formats one problem per line. */
    static String message(List<ConfigProblem> problems) {
        List<String> lines = new ArrayList<>();
        for (ConfigProblem problem : problems.subList(0, Math.min(MAX_PROBLEMS, problems.size()))) {
            lines.add(line(problem));
        }
        int rest = problems.size() - MAX_PROBLEMS;
        if (rest > 0) {
            lines.add("and " + rest + " more problems");
        }
        return String.join("\n", lines);
    }

    /** Formats a problem, and omits its middle if it is too long. */
    static String line(ConfigProblem problem) {
        String text = problem.toString();
        return text.length() <= MAX_LINE_LENGTH
                ? text
                : text.substring(0, MAX_LINE_LENGTH * 3 / 4) + " ... "
                        + text.substring(text.length() - MAX_LINE_LENGTH / 4);
    }
}
