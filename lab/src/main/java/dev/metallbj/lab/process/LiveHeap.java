package dev.metallbj.lab.process;

import dev.metallbj.lab.linux.Commands;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The reachable objects in a JVM's heap after a full collection ({@code jcmd PID GC.class_histogram}). Unlike the
 * process size, it is precise: two readings of an idle component differ by about 100 bytes.
 *
 * @param bytes by class name, in the JVM's notation ({@code [B} is a byte array)
 */
public record LiveHeap(Map<String, Long> bytes) {

    // " 1:  12345  678901  java.lang.String (java.base@25)"
    private static final Pattern LINE = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");

    /** Filler objects are the gaps that a collection leaves where compaction is not worthwhile. */
    private static final String FILLER = "jdk.internal.vm.Filler";

    public LiveHeap {
        bytes = Map.copyOf(bytes);
    }

    /**
     * Takes a histogram, which pauses the JVM for about 50 ms.
     *
     * @param pid a JVM of the current user in this PID namespace
     * @throws dev.metallbj.lab.linux.CommandException if there is no such JVM
     */
    public static LiveHeap of(long pid) {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        return parse(Commands.run(jcmd.toString(), Long.toString(pid), "GC.class_histogram"));
    }

    static LiveHeap parse(String histogram) {
        Map<String, Long> bytes = new HashMap<>();
        for (Matcher line = LINE.matcher(histogram); line.find(); ) {
            if (!line.group(2).contains(FILLER)) {
                bytes.merge(line.group(2), Long.parseLong(line.group(1)), Long::sum);
            }
        }
        if (bytes.isEmpty()) {
            throw new IllegalArgumentException("no histogram: " + histogram);
        }
        return new LiveHeap(bytes);
    }

    /** Returns the total size in bytes. */
    public long total() {
        return bytes.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the change since an earlier histogram, sorted by class name. Unchanged classes are omitted. */
    public Map<String, Long> since(LiveHeap earlier) {
        Map<String, Long> more = new TreeMap<>(bytes);
        earlier.bytes.forEach((type, size) -> more.merge(type, -size, Long::sum));
        more.values().removeIf(size -> size == 0);
        return more;
    }
}
