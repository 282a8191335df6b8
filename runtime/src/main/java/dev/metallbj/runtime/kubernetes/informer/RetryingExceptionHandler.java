package dev.metallbj.runtime.kubernetes.informer;

import dev.metallbj.runtime.kubernetes.Causes;
import io.fabric8.kubernetes.client.informers.ExceptionHandler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes an informer retry after any failure, with fabric8's capped exponential backoff. By default, an informer whose
 * first list fails stops for good, so a speaker that starts before the API server would never sync.
 */
final class RetryingExceptionHandler implements ExceptionHandler {

    private static final Logger LOG = LoggerFactory.getLogger(RetryingExceptionHandler.class);

    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(60).toNanos();

    private final String resource;
    private long lastLogged = System.nanoTime() - LOG_INTERVAL_NANOS;

    RetryingExceptionHandler(String resource) {
        this.resource = resource;
    }

    // fabric8 calls this from one thread at a time. A race would only log a second line.
    @Override
    public boolean retryAfterException(boolean started, Throwable cause) {
        long now = System.nanoTime();
        if (now - lastLogged >= LOG_INTERVAL_NANOS) {
            lastLogged = now;
            LOG.atWarn()
                    .addKeyValue("resource", resource)
                    .addKeyValue("synced", started)
                    .addKeyValue("cause", Causes.line(cause))
                    .log("cannot watch, trying again");
        }
        return true;
    }
}
