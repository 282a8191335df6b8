package dev.metallbj.controller.status.problem;

/**
 * One finding of a check. Findings with the same ID are merged into one {@link Problem}.
 *
 * @param value the offending value; may be empty
 * @param text what is wrong, without the number of affected Services
 * @param remedy the fix, with commands between backticks
 */
public record Cause(
        String id, ProblemCode code, Level level, ObjectName about, String value, String text, String remedy) {
    public Cause {
        text = Phrases.terminate(text);
        remedy = Phrases.terminate(remedy);
    }

    /** Creates an error that is identified by its code and its object. */
    public static Cause error(ProblemCode code, ObjectName about, String text, String remedy) {
        String id = about.name().isEmpty() ? code.toString() : code + "/" + about.name();
        return new Cause(id, code, Level.ERROR, about, "", text, remedy);
    }

    /** Creates a warning that is identified by its code and its object. */
    public static Cause warning(ProblemCode code, ObjectName about, String text, String remedy) {
        return error(code, about, text, remedy).withLevel(Level.WARNING);
    }

    public Cause withLevel(Level other) {
        return new Cause(id, code, other, about, value, text, remedy);
    }

    public Cause withValue(String other) {
        return new Cause(id, code, level, about, other, text, remedy);
    }

    /** Identifies the cause by its code and this key, instead of its object. */
    public Cause groupedBy(String key) {
        return withId(key.isEmpty() ? code.toString() : code + "/" + key);
    }

    public Cause withId(String other) {
        return new Cause(other, code, level, about, value, text, remedy);
    }
}
