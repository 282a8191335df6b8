package dev.metallbj.runtime.jvm;

import dev.metallbj.runtime.log.LogEvent;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The JVM's settings at startup.
 *
 * @param heapMaxMiB the maximum heap size
 * @param flags the JVM flags in order, without the class path and the main class
 * @param cache the state of the AOT cache
 */
public record JvmSetup(long heapMaxMiB, List<String> flags, Cache cache) {
    private static final String CACHE_FLAG = "-XX:AOTCache=";
    private static final String OFF = "-XX:AOTMode=off";
    private static final String DISABLED_REASON =
            "it is disabled by " + OFF + ", which the start script sets when a jar is newer than the cache";

    private static final Path MAPPINGS = Path.of("/proc/self/maps");
    /** This many bytes cover the cache's header, which names the JVM that created it. */
    private static final int HEADER_BYTES = 4096;

    /** Matches HotSpot's name, such as {@code OpenJDK 64-Bit Server VM (25.0.3+9-LTS)}. */
    private static final Pattern JVM = Pattern.compile("[\\w. -]{1,64} VM \\([^()]{1,64}\\)");

    /** The state of the AOT cache, which holds the classes of a training run and saves most of the startup CPU time. */
    public sealed interface Cache {
        /** No cache is configured. */
        record None() implements Cache {}

        /** The cache is in use. */
        record Used(String file) implements Cache {}

        /**
         * The cache is configured but not in use.
         *
         * @param reason an explanation for the log
         */
        record Ignored(String file, String reason) implements Cache {}
    }

    public JvmSetup {
        flags = List.copyOf(flags);
    }

    /** Reads this JVM's settings. */
    public static JvmSetup read() {
        List<String> flags = ManagementFactory.getRuntimeMXBean().getInputArguments();
        return new JvmSetup(Runtime.getRuntime().maxMemory() >> 20, flags, cache(flags, MAPPINGS));
    }

    /**
     * Returns the state of the last cache in the flags, which is the one that the JVM uses.
     *
     * @param mappings a file in the format of /proc/self/maps
     */
    static Cache cache(List<String> flags, Path mappings) {
        Optional<String> named = flags.stream()
                .filter(flag -> flag.startsWith(CACHE_FLAG))
                .reduce((first, second) -> second)
                .map(flag -> flag.substring(CACHE_FLAG.length()));
        if (named.isEmpty()) {
            return new Cache.None();
        }
        String file = named.get();
        if (isMapped(file, mappings)) {
            return new Cache.Used(file);
        }
        return new Cache.Ignored(file, flags.contains(OFF) ? DISABLED_REASON : reason(Path.of(file)));
    }

    /** Infers from the file why it is not used. The JVM reports the reason only in its own log. */
    private static String reason(Path file) {
        Optional<String> creator;
        try {
            creator = creator(file);
        } catch (IOException e) {
            return "it cannot be read";
        }
        String thisJvm = System.getProperty("java.vm.name") + " (" + System.getProperty("java.vm.version") + ")";
        if (creator.isPresent() && !creator.get().equals(thisJvm)) {
            return "it was created by a different JVM, " + creator.get() + "; this JVM is " + thisJvm;
        }
        return "it is corrupt, or was created for different flags or jars; add -Xlog:aot to JAVA_OPTS" + " for details";
    }

    /** Returns the name of the JVM that created a cache, if the file has one. */
    private static Optional<String> creator(Path cache) throws IOException {
        try (InputStream file = Files.newInputStream(cache)) {
            Matcher jvm = JVM.matcher(new String(file.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1));
            return jvm.find() ? Optional.of(jvm.group()) : Optional.empty();
        }
    }

    /** The JVM has no API for this, but it unmaps a cache that it does not use. */
    private static boolean isMapped(String file, Path mappings) {
        // File names can contain any bytes, so they are not decoded as UTF-8.
        try (Stream<String> lines = Files.lines(mappings, StandardCharsets.ISO_8859_1)) {
            String real = Path.of(file).toRealPath().toString();
            String end = " " + new String(real.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
            return lines.anyMatch(line -> line.endsWith(end));
        } catch (IOException e) {
            return false; // the cache file is missing
        }
    }

    /** Logs the settings in one line, and a warning if the AOT cache is not used. */
    public void log(Logger log) {
        log.atInfo()
                .addKeyValue("event", LogEvent.JVM)
                .addKeyValue("java", Runtime.version().toString())
                .addKeyValue("heapMaxMiB", heapMaxMiB)
                .addKeyValue("aotCache", cache instanceof Cache.Used)
                .addKeyValue("flags", String.join(" ", flags))
                .log("JVM");
        if (cache instanceof Cache.Ignored ignored) {
            log.atWarn()
                    .addKeyValue("event", LogEvent.AOT_CACHE_IGNORED)
                    .addKeyValue("file", ignored.file)
                    .log("the AOT cache is not used, so startup takes longer: " + ignored.reason);
        }
    }
}
