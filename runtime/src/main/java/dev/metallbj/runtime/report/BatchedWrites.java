package dev.metallbj.runtime.report;

import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.log.LogEvent;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Batches writes that can be delayed, and sends at most one batch per second. Each batch is computed from the current
 * state, so a change that is reverted in time is never written. A failed write is logged once and retried with backoff.
 *
 * <p>One thread owns an instance; only {@link Write#send} may run on another. Nothing is sent outside a term, which
 * lasts from {@link #begin} to {@link #end}.
 */
public final class BatchedWrites {

    /** The delay from the first change to its batch. Changes usually arrive in groups. */
    static final Duration BATCH_DELAY = Duration.ofMillis(200);

    /** The minimum time between two batches. */
    static final Duration BATCH_INTERVAL = Duration.ofSeconds(1);

    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(60));

    /** Capped like the reconnection of a watch, so that the writes resume soon after a long outage. */
    private static final Backoff UNREACHABLE_BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(8));

    private static final Logger LOG = LoggerFactory.getLogger(BatchedWrites.class);

    /** A pending change to one object. */
    public interface Write {
        /** Returns the kind, namespace and name, for the log. */
        String object();

        /**
         * Sends the write on a request thread, with the resourceVersion from which it was computed.
         *
         * @return false if the permit does not allow a write now
         * @throws KubernetesClientException if the write fails; after 404 or 409, the watch will deliver a newer state
         */
        boolean send(WritePermission permit);
    }

    /**
     * The threads, clock and randomness that the batches use.
     *
     * @param owner runs tasks on the owning thread
     * @param timer runs delayed tasks on the owning thread
     * @param requests runs blocking requests
     * @param nanos a monotonic clock
     * @param random from 0 (inclusive) to 1 (exclusive), for the jitter of retries
     */
    public record Scheduling(
            Executor owner, Timer timer, Executor requests, LongSupplier nanos, DoubleSupplier random) {
        /** Creates an owning thread, which exits when there is nothing to write. */
        public static Scheduling onNewThread(String name, Executor requests) {
            ScheduledThreadPoolExecutor thread = WorkThreads.scheduledOnDemand(name);
            return new Scheduling(
                    thread,
                    (delay, task) -> {
                        var _ = thread.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
                    },
                    requests,
                    System::nanoTime,
                    () -> ThreadLocalRandom.current().nextDouble());
        }
    }

    /** Runs a task after a delay. */
    @FunctionalInterface
    public interface Timer {
        void after(Duration delay, Runnable task);
    }

    private final String description;
    private final Scheduling executors;
    private final Supplier<? extends List<? extends Write>> due;
    private final Map<String, Failing> failing = new HashMap<>();
    private Optional<WritePermission> permit = Optional.empty();
    /** Changes whenever a term begins or ends, so that the tasks of an earlier term can be ignored. */
    private long termNumber;

    private boolean scheduled;
    private boolean inFlight;
    private boolean dirty;
    private int unreachableCount;
    private int throttledCount;
    private long lastBatch;

    /** A write that has failed {@code count} times in a row, and waits until {@code notBefore} in nanoseconds. */
    private record Failing(int count, long notBefore) {}

    private record Result(Write write, WriteOutcome outcome) {}

    /**
     * Creates an instance that sends nothing until {@link #begin}.
     *
     * @param description describes the written data in the log, for example {@code status of a pool}
     * @param due returns a write for each object that differs from its cached state; called on the owning thread
     */
    public BatchedWrites(String description, Scheduling executors, Supplier<? extends List<? extends Write>> due) {
        this.description = description;
        this.executors = executors;
        this.due = due;
        this.lastBatch = now() - BATCH_INTERVAL.toNanos();
    }

    /** Begins a term, in which this component is allowed to write. */
    public void begin(WritePermission permit) {
        termNumber++;
        this.permit = Optional.of(permit);
        failing.clear();
        scheduled = false;
        inFlight = false;
        dirty = false;
        unreachableCount = 0;
        throttledCount = 0;
        changed();
    }

    /** Ends the term. A request in flight is not cancelled. */
    public void end() {
        permit = Optional.empty();
        termNumber++;
    }

    /** Schedules a batch, because the desired state or the cached state may have changed. */
    public void changed() {
        if (inFlight) {
            dirty = true;
        } else if (permit.isPresent() && !scheduled) {
            long untilNext = lastBatch + BATCH_INTERVAL.toNanos() - now();
            scheduleBatch(Duration.ofNanos(Math.max(BATCH_DELAY.toNanos(), untilNext)));
        }
    }

    private void scheduleBatch(Duration delay) {
        scheduled = true;
        scheduleInTerm(delay, this::sendBatch);
    }

    private void scheduleInTerm(Duration delay, Runnable task) {
        if (permit.isPresent()) {
            long current = termNumber;
            executors.timer().after(delay, () -> runIfCurrent(current, task));
        }
    }

    private void runIfCurrent(long term, Runnable task) {
        if (term == termNumber) {
            task.run();
        }
    }

    private void sendBatch() {
        scheduled = false;
        lastBatch = now();
        List<? extends Write> differing = due.get();
        retainFailuresOf(differing);
        List<Write> writes = new ArrayList<>(differing.size());
        for (Write write : differing) {
            Failing before = failing.get(write.object());
            if (before == null || before.notBefore() - lastBatch <= 0) {
                writes.add(write);
            }
        }
        if (!writes.isEmpty()) {
            send(writes);
        }
    }

    private void retainFailuresOf(List<? extends Write> differing) {
        Set<String> objects = new HashSet<>();
        differing.forEach(write -> objects.add(write.object()));
        failing.keySet().retainAll(objects);
    }

    private void send(List<Write> writes) {
        inFlight = true;
        long current = termNumber;
        permit.ifPresent(held -> executors.requests().execute(() -> {
            List<Result> results = attempt(writes, held);
            executors.owner().execute(() -> runIfCurrent(current, () -> onResults(writes, results)));
        }));
    }

    /** Sends the writes in order, and stops at a failure that would affect the remaining ones too. */
    private static List<Result> attempt(List<Write> writes, WritePermission current) {
        List<Result> results = new ArrayList<>(writes.size());
        for (Write write : writes) {
            WriteOutcome outcome = WriteOutcome.of(() -> write.send(current));
            results.add(new Result(write, outcome));
            if (outcome instanceof WriteOutcome.Unreachable || outcome instanceof WriteOutcome.NotAllowed) {
                break;
            }
        }
        return results;
    }

    private void onResults(List<Write> writes, List<Result> results) {
        inFlight = false;
        dirty |= results.size() < writes.size(); // The skipped writes are still due.
        List<Result> newlyRejected = new ArrayList<>();
        for (Result result : results) {
            switch (result.outcome()) {
                case WriteOutcome.Done _ -> {
                    unreachableCount = 0;
                    throttledCount = 0;
                    failing.remove(result.write().object());
                }
                // A watch event usually triggers the retry. The timer is a fallback.
                case WriteOutcome.Conflict _ -> retry(result.write());
                case WriteOutcome.Rejected _ -> {
                    if (retry(result.write()) == 1) {
                        newlyRejected.add(result);
                    }
                }
                case WriteOutcome.Unreachable failure -> pause(result.write(), failure);
                case WriteOutcome.NotAllowed _ -> dirty = true;
            }
        }
        logRejections(newlyRejected);
        if (dirty) {
            dirty = false;
            changed();
        }
    }

    /** Schedules a retry, and returns the number of consecutive failures. */
    private int retry(Write write) {
        Failing before = failing.get(write.object());
        int count = before == null ? 1 : before.count() + 1;
        Duration delay = BACKOFF.delay(count, executors.random().getAsDouble());
        failing.put(write.object(), new Failing(count, now() + delay.toNanos()));
        scheduleInTerm(delay, this::changed);
        return count;
    }

    /** Delays all writes, including those of later changes. */
    private void pause(Write write, WriteOutcome.Unreachable failure) {
        unreachableCount++;
        if (unreachableCount == 1) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.WRITE_FAILED)
                    .addKeyValue("object", write.object())
                    .addKeyValue("cause", failure.cause())
                    .log("cannot write the " + description + " to the API server, trying again");
        }
        double random = executors.random().getAsDouble();
        Duration delay = UNREACHABLE_BACKOFF.delay(unreachableCount, random);
        if (failure.isThrottled()) {
            // Counted separately, so that one such response after a long outage does not cause the longest delay.
            throttledCount++;
            delay = Collections.max(List.of(delay, BACKOFF.delay(throttledCount, random)));
        }
        scheduleBatch(delay);
    }

    private void logRejections(List<Result> rejected) {
        if (!rejected.isEmpty() && rejected.getFirst().outcome() instanceof WriteOutcome.Rejected(String cause)) {
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.WRITE_FAILED)
                    .addKeyValue("object", rejected.getFirst().write().object())
                    .addKeyValue("others", rejected.size() - 1)
                    .addKeyValue("cause", cause)
                    .log("the API server rejected the " + description + ", trying again");
        }
    }

    private long now() {
        return executors.nanos().getAsLong();
    }
}
