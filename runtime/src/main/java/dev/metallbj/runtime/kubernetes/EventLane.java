package dev.metallbj.runtime.kubernetes;

import dev.metallbj.runtime.thread.WorkThreads;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes Events one at a time, in the order of their arrival. Its thread owns the {@link EventLog}, and exits when the
 * queue is empty.
 */
final class EventLane implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventLane.class);

    // One request every 5 s is little load, and users expect the Events of an outage soon after it ends.
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(5));

    /** Receives an Event's outcome on the queue's thread. It is not called for Events that are pending at shutdown. */
    interface Listener {
        void ended(boolean written);
    }

    private final ThreadPoolExecutor thread;
    private final EventLog writer;

    EventLane(EventLog writer) {
        this.writer = writer;
        this.thread = WorkThreads.onDemand("kubernetes-events", 1);
        // Silently drop the Events that arrive after close().
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Queues an Event without blocking. Thread-safe. */
    void write(PendingEvent event, Listener listener) {
        thread.execute(() -> {
            try {
                listener.ended(writer.admits(event) && writeWithRetries(event));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.atError()
                        .addKeyValue(
                                "object",
                                event.about().namespace() + "/" + event.about().name())
                        .setCause(e)
                        .log("unexpected failure while writing an Event");
                listener.ended(false);
            }
        });
    }

    /** Retries until the Event is written or permanently rejected, and returns whether it was written. */
    private boolean writeWithRetries(PendingEvent event) throws InterruptedException {
        String name = writer.newName(event);
        for (int failures = 1; ; failures++) {
            switch (writer.write(event, name)) {
                case WRITTEN -> {
                    return true;
                }
                case REFUSED -> {
                    return false;
                }
                case UNREACHABLE ->
                    Thread.sleep(
                            BACKOFF.delay(failures, ThreadLocalRandom.current().nextDouble()));
            }
        }
    }

    /** Stops immediately, and drops the pending Events. */
    @Override
    public void close() {
        thread.shutdownNow();
    }
}
