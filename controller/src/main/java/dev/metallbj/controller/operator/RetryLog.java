package dev.metallbj.controller.operator;

import dev.metallbj.runtime.log.LogEvent;
import org.slf4j.Logger;

/** Logs why an operation is being retried, once for each run of failures with the same cause. Not thread-safe. */
public final class RetryLog {

    private final Logger log;
    private final String key;
    private final String object;
    private final String message;
    private String lastCause = "";

    /**
     * Creates a log for the operation on one object.
     *
     * @param key the log key for the object, such as {@code secret}
     * @param object the object's namespace and name
     */
    public RetryLog(Logger log, String key, String object, String message) {
        this.log = log;
        this.key = key;
        this.object = object;
        this.message = message;
    }

    /** Logs a warning and returns true, unless the previous attempt failed with the same cause. */
    public boolean warn(String cause) {
        if (cause.equals(lastCause)) {
            return false;
        }
        lastCause = cause;
        log.atWarn()
                .addKeyValue("event", LogEvent.WAITING)
                .addKeyValue(key, object)
                .addKeyValue("cause", cause)
                .log(message);
        return true;
    }

    /** Records a success, so that the next failure is logged whatever its cause. */
    public void reset() {
        lastCause = "";
    }
}
