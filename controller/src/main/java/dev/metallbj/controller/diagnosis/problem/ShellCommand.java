package dev.metallbj.controller.diagnosis.problem;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Formats the arguments of a {@link SuggestedCommand}, so that they are safe to paste into a POSIX shell. Pure. */
public final class ShellCommand {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w=:,./-]+");
    private static final Pattern SPECIAL_CHARACTER = Pattern.compile("[^\\w.-]");

    private ShellCommand() {}

    /** Returns the word, in single quotes if a shell would split or expand it. */
    public static String quote(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** Returns a JSON string. It escapes all punctuation, because a backtick would end the command in a message. */
    public static String json(String text) {
        String escaped = SPECIAL_CHARACTER
                .matcher(text)
                .replaceAll(match -> match.group()
                        .chars()
                        .mapToObj(unit -> "\\\\u%04x".formatted(unit))
                        .collect(Collectors.joining()));
        return '"' + escaped + '"';
    }
}
