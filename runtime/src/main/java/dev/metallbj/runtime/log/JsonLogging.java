package dev.metallbj.runtime.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import java.io.OutputStream;
import java.util.List;
import java.util.logging.LogManager;
import org.slf4j.LoggerFactory;

/** Configures JSON logging for the process. {@code main} calls it once, before anything is logged. */
public final class JsonLogging {

    /** The root of this project's loggers. All other loggers belong to libraries. */
    private static final String PROJECT_LOGGER = "dev.metallbj";

    /**
     * Reflector logs a stack trace for each attempt while the API server is down; our code logs one line per minute
     * instead. Its errors can also quote a watched Secret. VersionUsageUtils warns about every v1beta1 resource, which
     * includes MetalLB's.
     */
    private static final List<String> DISABLED_LOGGERS = List.of(
            "io.fabric8.kubernetes.client.informers.impl.cache.Reflector",
            "io.fabric8.kubernetes.client.dsl.internal.VersionUsageUtils");

    /** Warns with a stack trace about each retry. The reconcilers log each cause once instead. */
    private static final String RETRY_LOGGER = "io.javaoperatorsdk.operator.processing.event.EventProcessor";

    /** Warns of a timeout for each cache that the operator does not wait for, although nothing has failed. */
    private static final String INFORMER_LOGGER =
            "io.javaoperatorsdk.operator.processing.event.source.informer.InformerWrapper";

    private JsonLogging() {}

    /** Logs to standard output at {@code level} and above. */
    public static void start(LogLevel level) {
        start(level, System.out);
    }

    /**
     * Logs to a stream. Libraries would flood a debug log, so they log below the warning level only with {@code ALL}.
     * java.util.logging is disabled, because it would print plain text to standard error.
     */
    public static void start(LogLevel level, OutputStream stream) {
        LogManager.getLogManager().reset();
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.addAppender(appender(context, stream));
        root.setLevel(libraryThreshold(level, Level.WARN));
        context.getLogger(PROJECT_LOGGER).setLevel(threshold(level));
        context.getLogger(RETRY_LOGGER).setLevel(libraryThreshold(level, Level.ERROR));
        context.getLogger(INFORMER_LOGGER).setLevel(level == LogLevel.NONE ? Level.OFF : Level.ERROR);
        for (String name : DISABLED_LOGGERS) {
            context.getLogger(name).setLevel(Level.OFF);
        }
    }

    private static OutputStreamAppender<ILoggingEvent> appender(LoggerContext context, OutputStream stream) {
        JsonEncoder encoder = new JsonEncoder();
        encoder.setContext(context);
        encoder.start();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.setOutputStream(stream);
        appender.start();
        return appender;
    }

    /** Never returns TRACE, at which fabric8 and JOSDK log tokens and whole objects, including Secrets. */
    private static Level libraryThreshold(LogLevel level, Level usual) {
        if (level == LogLevel.ALL) {
            return Level.DEBUG;
        }
        return threshold(level).isGreaterOrEqual(usual) ? threshold(level) : usual;
    }

    private static Level threshold(LogLevel level) {
        return switch (level) {
            case ALL -> Level.TRACE;
            case DEBUG -> Level.DEBUG;
            case INFO -> Level.INFO;
            case WARN -> Level.WARN;
            case ERROR -> Level.ERROR;
            case NONE -> Level.OFF;
        };
    }
}
