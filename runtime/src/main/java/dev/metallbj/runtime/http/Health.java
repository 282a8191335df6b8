package dev.metallbj.runtime.http;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongSupplier;

/**
 * The state that the health endpoints report (behaviour 8.2). A component is live while all of its loops run, and ready
 * when all of its conditions hold. Problems with the API server or gossip never affect liveness.
 *
 * <p>Thread-safe. Each loop and each condition is updated by one thread.
 */
public final class Health {

    /** A loop that has not completed an iteration for this long is stuck. */
    public static final Duration STUCK_AFTER = Duration.ofSeconds(60);

    private final LongSupplier nanos;
    private final CopyOnWriteArrayList<Loop> loops = new CopyOnWriteArrayList<>();
    private final CopyOnWriteArrayList<Condition> conditions = new CopyOnWriteArrayList<>();

    /** Uses {@link System#nanoTime}. */
    public Health() {
        this(System::nanoTime);
    }

    /**
     * Uses the given clock.
     *
     * @param nanos a monotonic clock in nanoseconds
     */
    public Health(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Registers a loop that runs at least every few seconds. Its timeout starts now. */
    public Loop loop(String name) {
        Loop loop = new Loop(name);
        loops.add(loop);
        return loop;
    }

    /**
     * Registers a readiness condition.
     *
     * @param missing the reason that is reported until {@link Condition#holds} is called
     */
    public Condition condition(String name, String missing) {
        Condition condition = new Condition(name, missing);
        conditions.add(condition);
        return condition;
    }

    /** Returns the reasons why the component is not live, or an empty list if it is. */
    public List<String> livenessFailures() {
        return loops.stream()
                .filter(Loop::isStuck)
                .map(loop -> loop.name + ": has been stuck for " + loop.seconds() + " s")
                .toList();
    }

    /** Returns the reasons why the component is not ready, or an empty list if it is. */
    public List<String> readinessFailures() {
        return conditions.stream()
                .filter(condition -> !condition.reason.isEmpty())
                .map(condition -> condition.name + ": " + condition.reason)
                .toList();
    }

    /** The heartbeat of one loop. */
    public final class Loop {

        private final String name;
        private volatile long lastIteration = nanos.getAsLong();

        private Loop(String name) {
            this.name = name;
        }

        /** Records an iteration. This costs one volatile write. */
        public void heartbeat() {
            lastIteration = nanos.getAsLong();
        }

        private boolean isStuck() {
            return nanos.getAsLong() - lastIteration > STUCK_AFTER.toNanos();
        }

        private long seconds() {
            return Duration.ofNanos(nanos.getAsLong() - lastIteration).toSeconds();
        }
    }

    /** One readiness condition. */
    public static final class Condition {

        private final String name;
        private volatile String reason;

        private Condition(String name, String missing) {
            this.name = name;
            this.reason = missing;
        }

        /** Marks the condition as met. */
        public void holds() {
            reason = "";
        }

        public boolean isMet() {
            return reason.isEmpty();
        }

        /** Marks the condition as not met. The reason must not be empty. */
        public void fails(String why) {
            reason = why;
        }
    }
}
