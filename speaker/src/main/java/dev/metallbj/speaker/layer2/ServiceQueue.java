package dev.metallbj.speaker.layer2;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A FIFO queue, without duplicates, of the Services to evaluate. Owned by the announcer's loop thread. */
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

    /** Returns whether to list all Services now. Listing thousands is slow, so the urgent ones are evaluated first. */
    boolean takeFullSync(long now) {
        boolean taken = urgent.isEmpty() && now >= fullSyncAt;
        fullSyncAt = taken ? NEVER : fullSyncAt;
        return taken;
    }

    /**
     * Passes one iteration's batch to the reader, which may queue more Services.
     *
     * @param isInterrupted whether other work waits, which shortens the batch to the size of an urgent one
     */
    void take(Consumer<String> reader, BooleanSupplier isInterrupted) {
        Set<String> due = urgent.isEmpty() ? others : urgent;
        int limit = urgent.isEmpty() ? BATCH_SIZE : URGENT_BATCH_SIZE;
        for (int i = 0; i < limit && !due.isEmpty() && (i < URGENT_BATCH_SIZE || !isInterrupted.getAsBoolean()); i++) {
            Iterator<String> first = due.iterator();
            String service = first.next();
            first.remove();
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

    /** Describes the queue's length. */
    @Override
    public String toString() {
        return fullSyncAt != NEVER ? "all" : String.valueOf(others.size() + urgent.size());
    }
}
