package dev.metallbj.runtime.log;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Starts Logback without searching for a configuration file. The search would scan all jars four times at startup, and
 * {@link JsonLogging} configures Logback anyway.
 *
 * <p>The start scripts select this class with the {@code slf4j.provider} property. Without that property, Logback
 * starts as usual.
 */
public final class LogbackAlone implements SLF4JServiceProvider {

    private final LoggerContext context = new LoggerContext();
    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final LogbackMDCAdapter diagnostics = new LogbackMDCAdapter();

    /** SLF4J calls this constructor once. */
    public LogbackAlone() {}

    @Override
    public void initialize() {
        context.setMDCAdapter(diagnostics);
        context.start();
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return context;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return diagnostics;
    }

    /** Returns the same version as Logback's own provider. */
    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }
}
