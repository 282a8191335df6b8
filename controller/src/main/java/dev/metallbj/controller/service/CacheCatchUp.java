package dev.metallbj.controller.service;

import dev.metallbj.controller.service.thread.Scheduler;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delays the start of a term until the caches show everything that the previous leader could have acted on. With older
 * caches, a new leader would revoke IPs from a range that it does not know yet, or assign an IP twice (ADR 10). Used on
 * the reconciler thread.
 */
final class CacheCatchUp {
    private static final Logger LOG = LoggerFactory.getLogger(CacheCatchUp.class);

    /** A limit is needed because a relist can skip the awaited version of an object that is deleted meanwhile. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(10);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final Scheduler thread;
    private final Executor requests;
    private final BooleanSupplier isCancelled;
    private final Supplier<BooleanSupplier> list;
    private final long deadline;

    /**
     * Starts the timeout.
     *
     * @param requests runs {@code list}
     * @param list reads the stored objects, and returns a test of whether the caches have reached that state; blocks, and
     *     may throw {@link KubernetesClientException}
     */
    CacheCatchUp(Scheduler thread, Executor requests, BooleanSupplier isCancelled, Supplier<BooleanSupplier> list) {
        this.thread = thread;
        this.requests = requests;
        this.isCancelled = isCancelled;
        this.list = list;
        this.deadline = thread.nanoTime() + TIMEOUT.toNanos();
    }

    /** Calls {@code then} once the caches are current or the timeout has passed, unless the wait is cancelled. */
    void start(Runnable then) {
        if (isOver(() -> false, then)) {
            return;
        }
        requests.execute(() -> {
            try {
                BooleanSupplier isCurrent = list.get();
                thread.execute(() -> poll(isCurrent, then));
            } catch (RuntimeException e) {
                LOG.atDebug().setCause(e).log("cannot list the stored objects, trying again");
                thread.after(RETRY_INTERVAL, () -> start(then));
            }
        });
    }

    private void poll(BooleanSupplier isCurrent, Runnable then) {
        if (!isOver(isCurrent, then)) {
            thread.after(POLL_INTERVAL, () -> poll(isCurrent, then));
        }
    }

    private boolean isOver(BooleanSupplier isCurrent, Runnable then) {
        if (isCancelled.getAsBoolean()) {
            return true;
        }
        if (!isCurrent.getAsBoolean()) {
            if (thread.nanoTime() - deadline < 0) {
                return false;
            }
            LOG.atWarn()
                    .addKeyValue("waitedMs", TIMEOUT.toMillis())
                    .log("cannot confirm that the caches are current; assigning IPs anyway");
        }
        then.run();
        return true;
    }
}
