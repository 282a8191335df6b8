package dev.metallbj.lab.simulation.time;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Redirects the product's log into a {@link Timeline} while it is open, and reports each logged error. */
public final class LogCapture implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.metallbj");
    private final @Nullable Level previousLevel = logger.getLevel();
    private final AppenderBase<ILoggingEvent> appender;

    public LogCapture(Timeline timeline, Consumer<String> onError) {
        Thread simulation = Thread.currentThread();
        appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (Thread.currentThread().equals(simulation)) {
                    String line = timeline.actor() + " " + format(event);
                    timeline.trace(line);
                    if (event.getLevel().equals(Level.ERROR) || event.getThrowableProxy() != null) {
                        onError.accept(line);
                    }
                }
            }
        };
        appender.setContext(logger.getLoggerContext());
        appender.start();
        logger.addAppender(appender);
        logger.setAdditive(false);
        logger.setLevel(timeline.isTracing() ? Level.DEBUG : Level.ERROR);
    }

    private static String format(ILoggingEvent event) {
        StringBuilder line = new StringBuilder(event.getLevel() + " " + event.getFormattedMessage());
        if (event.getKeyValuePairs() != null) {
            event.getKeyValuePairs()
                    .forEach(pair ->
                            line.append(' ').append(pair.key).append('=').append(pair.value));
        }
        if (event.getThrowableProxy() != null) {
            ThrowableProxyUtil.asString(event.getThrowableProxy())
                    .lines()
                    .limit(8)
                    .forEach(frame -> line.append('\n').append(frame));
        }
        return line.toString();
    }

    @Override
    public void close() {
        logger.detachAppender(appender);
        logger.setAdditive(true);
        logger.setLevel(previousLevel);
    }
}
