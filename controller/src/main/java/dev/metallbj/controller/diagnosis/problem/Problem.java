package dev.metallbj.controller.diagnosis.problem;

import java.util.List;

/**
 * A fault, with all Services that it affects. The component names are JSON fields.
 *
 * @param id stable for as long as the problem lasts
 * @param level the severity: warning or error, or note for an entry in a list of notes
 * @param text the complete message
 * @param remedy the fix, with commands between backticks
 * @param value the offending value; may be empty
 * @param services the first of the affected Services
 * @param docs the troubleshooting section, relative to {@code docs/}
 */
public record Problem(
        String id,
        Level level,
        ObjectName about,
        String title,
        String text,
        String remedy,
        ProblemCode code,
        String value,
        int serviceCount,
        List<String> services,
        String docs) {

    /** Returns the worst severity, or {@link Level#OK} if there is no problem. */
    public static Level worst(List<Problem> problems) {
        return problems.stream().map(Problem::level).reduce(Level.OK, Level::worse);
    }

    public static List<String> ids(List<Problem> problems) {
        return problems.stream().map(Problem::id).toList();
    }
}
