package dev.metallbj.image.binary;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import dev.metallbj.runtime.log.JsonEncoder;
import dev.metallbj.runtime.log.LogEvent;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * Standard output that turns Native Image's plain-text reports of missing metadata into JSON log lines. It does not use
 * a logger, because a report can precede the logging configuration. Thread-safe.
 */
final class MissingMetadataLog extends PrintStream {
    private static final String ERROR_NAME = "RegistrationError";

    MissingMetadataLog(PrintStream out) {
        super(out, true, StandardCharsets.UTF_8);
    }

    /** Drops the explanation that precedes the first report. */
    @Override
    public void println(@Nullable String line) {
        if (line == null || !line.contains(ERROR_NAME)) {
            super.println(line);
        }
    }

    @Override
    public void print(@Nullable String text) {
        if (text == null || !text.contains(ERROR_NAME)) {
            super.print(text);
            return;
        }
        LoggingEvent event = new LoggingEvent();
        event.setLevel(Level.ERROR);
        event.setInstant(Instant.now());
        event.setLoggerName(MissingMetadataLog.class.getName());
        event.setMessage("the native image lacks metadata for an operation, which may have failed:"
                + " report this line as a bug, and use the JVM image if a feature does not work");
        event.addKeyValuePair(new KeyValuePair("event", LogEvent.MISSING_METADATA));
        event.addKeyValuePair(new KeyValuePair("error", text.strip()));
        writeBytes(new JsonEncoder().encode(event));
    }
}
