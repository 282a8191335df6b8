package dev.metallbj.controller.diagnosis.problem;

import java.util.Set;
import java.util.TreeSet;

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
    public static Cause error(ProblemCode code, ObjectName about, String text) {
        return new Cause("", code, Level.ERROR, about, "", text, "").groupedBy(about.name());
    }

    /** Creates an error of the installation as a whole. */
    public static Cause error(ProblemCode code, String text) {
        return error(code, ObjectName.CLUSTER, text);
    }

    public static Cause warning(ProblemCode code, ObjectName about, String text) {
        return error(code, about, text).withLevel(Level.WARNING);
    }

    public static Cause note(ProblemCode code, ObjectName about, String text) {
        return error(code, about, text).withLevel(Level.NOTE);
    }

    /** Creates a warning about an object that names objects of another kind which do not exist. */
    public static Cause danglingReference(ProblemCode code, ObjectName about, String kind, Set<String> names) {
        String text = about.kind() + " \"" + about.name() + "\" names " + Phrases.objects(kind, names.stream())
                + ", which " + (names.size() == 1 ? "does" : "do") + " not exist";
        return warning(code, about, text).withValue(String.join(",", new TreeSet<>(names)));
    }

    /** Returns the code's title, except that a pool which only lacks an IP family is not called exhausted. */
    public String title() {
        boolean namesFullPool = about.equals(ObjectName.pool(value));
        return code == ProblemCode.POOL_EXHAUSTED && !namesFullPool ? "Pool lacks an IP family" : code.title();
    }

    public Cause fix(String other) {
        return new Cause(id, code, level, about, value, text, other);
    }

    /** Appends a sentence to the text. */
    public Cause withRemark(String sentence) {
        return new Cause(id, code, level, about, value, text + " " + sentence, remedy);
    }

    public Cause withLevel(Level other) {
        return new Cause(id, code, other, about, value, text, remedy);
    }

    public Cause withValue(String other) {
        return new Cause(id, code, level, about, other, text, remedy);
    }

    /** Identifies the cause by its code and this key, instead of its object. */
    public Cause groupedBy(String key) {
        return new Cause(key.isEmpty() ? code.toString() : code + "/" + key, code, level, about, value, text, remedy);
    }
}
