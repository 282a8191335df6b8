package dev.metallbj.lab.bench.aging;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A garbage collection, as a JVM logs it with {@link #FLAG}.
 *
 * @param isFull whether it included the old generation
 * @param remainingMiB the used heap afterwards, which after a full collection is the live heap
 */
record GcPause(boolean isFull, int remainingMiB, double millis) {
    static final String FLAG = "-Xlog:gc";

    // "GC(7) Pause Full (System.gc()) 14M->11M(15M) 41.210ms"
    private static final Pattern LINE = Pattern.compile("Pause (\\w+) .*M->(\\d+)M\\(\\d+M\\) ([\\d.]+)ms$");

    /** Returns empty for any other line. */
    static Optional<GcPause> parse(String line) {
        Matcher match = LINE.matcher(line);
        return match.find()
                ? Optional.of(new GcPause(
                        match.group(1).equals("Full"),
                        Integer.parseInt(match.group(2)),
                        Double.parseDouble(match.group(3))))
                : Optional.empty();
    }
}
