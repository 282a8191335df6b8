package dev.metallbj.controller.diagnosis.problem;

import dev.metallbj.config.Layer2Advertisement;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One finding of a check. Findings with the same ID are merged into one {@link Problem}.
 *
 * @param value the offending value; may be empty
 * @param text what is wrong, without the number of affected Services
 * @param remedy the fix, with commands between backticks
 * @param title the code's title, unless this cause has a more exact one
 * @param edits the objects that the fix edits, as far as the code and {@code about} do not show them
 */
public record Cause(
        String id,
        ProblemCode code,
        Level level,
        ObjectName about,
        String value,
        String text,
        String remedy,
        String title,
        List<ObjectName> edits) {
    public Cause {
        text = Phrases.terminate(text);
        remedy = Phrases.terminate(remedy);
    }

    /** Creates a cause with the title of its code. */
    public Cause(String id, ProblemCode code, Level level, ObjectName about, String value, String text, String remedy) {
        this(id, code, level, about, value, text, remedy, code.title(), List.of());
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

    public Cause fix(String other) {
        return new Cause(id, code, level, about, value, text, other, title, edits);
    }

    /** Appends a sentence to the text. */
    public Cause withRemark(String sentence) {
        return new Cause(id, code, level, about, value, text + " " + sentence, remedy, title, edits);
    }

    public Cause withLevel(Level other) {
        return new Cause(id, code, other, about, value, text, remedy, title, edits);
    }

    public Cause withValue(String other) {
        return new Cause(id, code, level, about, other, text, remedy, title, edits);
    }

    /** Replaces the code's title. Causes with the same ID must have the same title. */
    public Cause withTitle(String other) {
        return new Cause(id, code, level, about, value, text, remedy, other, edits);
    }

    /** Records that the fix edits this object. */
    public Cause editing(ObjectName object) {
        return new Cause(id, code, level, about, value, text, remedy, title, List.of(object));
    }

    /** Records that the fix edits these advertisements. */
    public Cause editing(List<Layer2Advertisement> advertisements) {
        List<ObjectName> names = advertisements.stream()
                .map(advertisement -> ObjectName.l2Advertisement(advertisement.name()))
                .toList();
        return new Cause(id, code, level, about, value, text, remedy, title, names);
    }

    /** Identifies the cause by its code and this key, instead of its object. */
    public Cause groupedBy(String key) {
        String other = key.isEmpty() ? code.toString() : code + "/" + key;
        return new Cause(other, code, level, about, value, text, remedy, title, edits);
    }
}
