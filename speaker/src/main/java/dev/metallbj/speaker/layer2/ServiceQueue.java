package dev.metallbj.speaker.layer2;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A FIFO queue, without duplicates, of the Services to evaluate. Owned by the announcer's loop thread.
 *
 * <p>The queue of a slow speaker may never be empty, so it also tracks a <i>pass</i>: one evaluation of each Service,
 * whatever is queued behind them in the meantime.
 */
final class ServiceQueue {
    /** Limits the evaluations per iteration, so that frames do not wait for all of 10,000 Services. */
    private static final int BATCH_SIZE = 256;

    /**
     * Urgent batches are smaller, so that with a 100m CPU limit the first IPs recover before the last are evaluated.
     */
    private static final int URGENT_BATCH_SIZE = 32;

    private static final long NEVER = Long.MAX_VALUE;

    private final Set<String> urgent = new LinkedHashSet<>();
    private final Set<String> others = new LinkedHashSet<>();
    private long fullSyncAt = NEVER;

    /** How many Services at the head of {@link #others} belong to the pass; empty until a full sync has listed them. */
    private OptionalInt leftInPass = OptionalInt.empty();

    void add(String service) {
        others.add(service);
    }

    void addAll(Collection<String> services) {
        others.addAll(services);
    }

    /** Queues a Service ahead of the rest, because its owner is gone and clients are waiting. */
    void addUrgent(String service) {
        urgent.add(service);
    }

    /** Queues all Services, at the given monotonic time at the latest. */
    void requestFullSync(long at) {
        fullSyncAt = Math.min(fullSyncAt, at);
    }

    /**
     * Runs the full sync if it is due. Listing thousands of Services is slow, so the urgent ones are evaluated first.
     *
     * @param lister passes all Services to its argument
     */
    void syncIfDue(long now, Consumer<Consumer<String>> lister) {
        if (urgent.isEmpty() && now >= fullSyncAt) {
            fullSyncAt = NEVER;
            lister.accept(others::add);
            leftInPass = OptionalInt.of(leftInPass.orElse(others.size()));
        }
    }

    /** Discards the pass. The next full sync begins a new one. */
    void restartPass() {
        leftInPass = OptionalInt.empty();
    }

    boolean isPassComplete() {
        return leftInPass.isPresent() && leftInPass.getAsInt() == 0;
    }

    /** Describes how many Services the pass has not reached. */
    String describePass() {
        return leftInPass.isPresent() ? String.valueOf(leftInPass.getAsInt()) : "all";
    }

    /**
     * Passes one iteration's batch to the reader, which may queue more Services.
     *
     * @param isInterrupted whether other work waits, which shortens the batch to the size of an urgent one
     */
    void take(Consumer<String> reader, BooleanSupplier isInterrupted) {
        boolean isUrgent = hasUrgent();
        Set<String> due = isUrgent ? urgent : others;
        int limit = isUrgent ? URGENT_BATCH_SIZE : BATCH_SIZE;
        for (int i = 0; i < limit && !due.isEmpty() && (i < URGENT_BATCH_SIZE || !isInterrupted.getAsBoolean()); i++) {
            Iterator<String> first = due.iterator();
            String service = first.next();
            first.remove();
            if (!isUrgent && leftInPass.orElse(0) > 0) {
                leftInPass = OptionalInt.of(leftInPass.getAsInt() - 1);
            }
            reader.accept(service);
        }
    }

    /** Returns when there are Services to evaluate next, in monotonic nanoseconds. */
    long nextDue(long now) {
        return urgent.isEmpty() && others.isEmpty() ? fullSyncAt : now;
    }

    boolean hasUrgent() {
        return !urgent.isEmpty();
    }

    boolean isEmpty() {
        return urgent.isEmpty() && others.isEmpty() && fullSyncAt == NEVER;
    }
}
