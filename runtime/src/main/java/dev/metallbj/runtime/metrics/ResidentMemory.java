package dev.metallbj.runtime.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the resident set size of this process, which is {@code VmRSS} in proc(5). */
final class ResidentMemory {

    private static final Path STATUS = Path.of("/proc/self/status");
    private static final String KEY = "VmRSS:";
    private static final long KIB = 1024;

    private ResidentMemory() {}

    /** Returns the current size, or NaN if it is not available. */
    static double bytes() {
        try {
            for (String line : Files.readAllLines(STATUS)) {
                if (line.startsWith(KEY)) {
                    return KIB
                            * Long.parseLong(line.substring(KEY.length(), line.lastIndexOf(' '))
                                    .strip());
                }
            }
        } catch (IOException | NumberFormatException e) {
            // This is not Linux.
        }
        return Double.NaN;
    }
}
