package dev.metallbj.runtime.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.encoder.EncoderBase;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/** Encodes a log event as one line of JSON, in the key order of behaviour 10. Thread-safe. */
public final class JsonEncoder extends EncoderBase<ILoggingEvent> {

    /** Longer stack traces add little, and fill the node's disk when an error repeats. */
    private static final int MAX_FRAMES = 30;

    private static final int MAX_CAUSES = 5;

    private static final byte[] NOTHING = new byte[0];

    /** RFC 3339 in UTC, always with milliseconds. */
    private static final DateTimeFormatter TIMESTAMP =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    /** All threads share one set of buffers. By default, each thread that has ever logged would keep its own. */
    private static final JsonFactory JSON = new JsonFactoryBuilder()
            .recyclerPool(JsonRecyclerPools.newBoundedPool(1))
            .characterEscapes(new TerminalSafeEscapes())
            .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
            .build();

    @Override
    public byte[] headerBytes() {
        return NOTHING;
    }

    @Override
    public byte[] footerBytes() {
        return NOTHING;
    }

    @Override
    public byte[] encode(ILoggingEvent event) {
        ByteArrayOutputStream line = new ByteArrayOutputStream(256);
        try (JsonGenerator json = JSON.createGenerator(line)) {
            json.writeStartObject();
            json.writeStringField("level", level(event.getLevel()));
            json.writeStringField("ts", TIMESTAMP.format(Instant.ofEpochMilli(event.getTimeStamp())));
            json.writeStringField("msg", withoutStatusDump(event.getFormattedMessage()));
            List<KeyValuePair> pairs = event.getKeyValuePairs();
            if (pairs != null) {
                for (KeyValuePair pair : pairs) {
                    writeField(json, pair.key, pair.value);
                }
            }
            json.writeStringField("logger", simpleName(event.getLoggerName()));
            IThrowableProxy thrown = event.getThrowableProxy();
            if (thrown != null) {
                json.writeStringField("error", stack(thrown));
            }
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        line.write('\n');
        return line.toByteArray();
    }

    private static void writeField(JsonGenerator json, String name, @Nullable Object value) throws IOException {
        json.writeFieldName(name);
        writeValue(json, value);
    }

    /** Writes numbers, booleans, maps, iterables and object arrays as their JSON types, and the rest as strings. */
    private static void writeValue(JsonGenerator json, @Nullable Object value) throws IOException {
        switch (value) {
            case null -> json.writeNull();
            case Double number -> json.writeNumber(number);
            case Float number -> json.writeNumber(number);
            case Number number -> json.writeNumber(number.toString());
            case Boolean bool -> json.writeBoolean(bool);
            case Optional<?> optional -> writeValue(json, optional.orElse(null));
            // A Path is an Iterable of Paths, which would recurse forever.
            case Path path -> json.writeString(path.toString());
            case Object[] items -> writeValue(json, Arrays.asList(items));
            case Iterable<?> items -> {
                json.writeStartArray();
                for (Object item : items) {
                    writeValue(json, item);
                }
                json.writeEndArray();
            }
            case Map<?, ?> members -> {
                json.writeStartObject();
                for (Map.Entry<?, ?> member : members.entrySet()) {
                    writeField(json, String.valueOf(member.getKey()), member.getValue());
                }
                json.writeEndObject();
            }
            default -> json.writeString(value.toString());
        }
    }

    private static String level(Level level) {
        return switch (level.toInt()) {
            case Level.ERROR_INT -> "error";
            case Level.WARN_INT -> "warn";
            case Level.INFO_INT -> "info";
            default -> "debug";
        };
    }

    private static String simpleName(String logger) {
        return logger.substring(logger.lastIndexOf('.') + 1);
    }

    private static String stack(IThrowableProxy thrown) {
        StringBuilder text = new StringBuilder();
        IThrowableProxy current = thrown;
        for (int causes = 0; current != null && causes <= MAX_CAUSES; causes++, current = current.getCause()) {
            text.append(causes == 0 ? "" : "\ncaused by ").append(current.getClassName());
            if (current.getMessage() != null) {
                text.append(": ").append(withoutStatusDump(current.getMessage()));
            }
            frames(text, current.getStackTraceElementProxyArray());
        }
        return text.toString();
    }

    /** fabric8 appends the whole Status object to its messages, which already contain the API server's message. */
    private static String withoutStatusDump(String message) {
        int dump = String.valueOf(message).indexOf(" Received status: Status(");
        return dump < 0 ? message : message.substring(0, dump);
    }

    private static void frames(StringBuilder text, StackTraceElementProxy[] frames) {
        for (int i = 0; i < frames.length && i < MAX_FRAMES; i++) {
            text.append("\n  at ").append(frames[i].getStackTraceElement());
        }
    }
}
