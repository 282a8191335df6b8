package dev.metallbj.runtime.kubernetes.events;

import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.thread.WorkThreads;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.ThreadPoolExecutor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes Events one at a time, in the order of their arrival. Its thread owns the {@link EventWriter}, and exits when
 * the queue is empty.
 */
final class EventQueue implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EventQueue.class);

    // One request every 5 s is little load, and users expect the Events of an outage soon after it ends.
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(5));

    /** Receives an Event's outcome on the queue's thread. It is not called for Events that are pending at shutdown. */
    interface Listener {
        void onCompleted(boolean written);
    }

    private final ThreadPoolExecutor thread;
    private final EventWriter writer;

    EventQueue(EventWriter writer) {
        this.writer = writer;
        this.thread = WorkThreads.onDemand("kubernetes-events", 1);
        // Silently drop the Events that arrive after close().
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Queues an Event without blocking. Thread-safe. */
    void write(PendingEvent event, Listener listener) {
        thread.execute(() -> {
            try {
                listener.onCompleted(writer.tryAcquire(event) && writeWithRetries(event));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.atError()
                        .addKeyValue(
                                "object",
                                event.about().namespace() + "/" + event.about().name())
                        .setCause(e)
                        .log("unexpected failure while writing an Event");
                listener.onCompleted(false);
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
