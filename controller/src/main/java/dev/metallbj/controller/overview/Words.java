package dev.metallbj.controller.overview;

import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** Numbers and lists in sentences. */
public final class Words {
    private static final int NAMED = 5;

    private Words() {}

    /** {@code 1 address}, {@code 2 addresses}. */
    public static String count(long count, String one, String many) {
        return count == 1 ? "1 " + one : String.format(Locale.ROOT, "%,d", count) + " " + many;
    }

    /** {@code 1 node}, {@code 2 nodes}. */
    public static String count(long count, String one) {
        return count(count, one, one + "s");
    }

    /** The first of them, and how many more there are. */
    public static String list(List<String> names) {
        int more = names.size() - NAMED;
        return more <= 1
                ? String.join(", ", names)
                : String.join(", ", names.subList(0, NAMED)) + " and " + more + " more";
    }

    /** As {@link #list}, in alphabetical order. */
    public static String sorted(Collection<String> names) {
        return list(names.stream().sorted().toList());
    }
}
