package dev.metallbj.runtime.metrics;

import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;

/** A histogram of durations. Thread-safe. */
public final class Histogram {

    private final Timer timer;

    Histogram(Timer timer) {
        this.timer = timer;
    }

    /** Records a duration without allocating. A negative duration is recorded as 0. */
    public void observe(long nanos) {
        timer.record(Math.max(nanos, 0), TimeUnit.NANOSECONDS);
    }

    /** Returns the number of recorded durations. */
    public long count() {
        return timer.count();
    }
}
