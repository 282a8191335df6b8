package dev.metallbj.runtime.kubernetes.events;

import dev.metallbj.runtime.metrics.Counter;
import dev.metallbj.runtime.metrics.Metrics;
import dev.metallbj.text.ControlCharacters;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes Kubernetes Events without blocking the caller. Each object's Events go through the same {@link EventQueue}, so
 * they stay in order. An Event that is repeated within {@link EventWriter#WINDOW} increments the count of the first
 * one, unless the history needs it. While the API server is unreachable, Events are queued up to a limit, and then
 * dropped and counted. Thread-safe.
 */
public final class EventRecorder implements AutoCloseable {

    /** The type of an Event. */
    public enum Type {
        NORMAL("Normal"),
        WARNING("Warning");

        private final String text;

        Type(String text) {
            this.text = text;
        }

        /** Returns the value of the Event's {@code type} field. */
        public String text() {
            return text;
        }
    }

    /** Enough concurrent requests for an API server with two cores, but fewer than for the more urgent statuses. */
    private static final int QUEUES = 2;

    /** Enough for the failover of a node with thousands of IPs. A pending Event takes about 300 bytes. */
    private static final int MAX_PENDING = 8_192;

    private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

    private final List<EventQueue> queues = new ArrayList<>();
    private final AtomicInteger pending = new AtomicInteger();
    private final int maxPending;
    private final Counter dropped;
    private final Clock clock;

    /**
     * Creates a recorder, which starts no thread until the first Event.
     *
     * @param component the source, {@code metallb-controller} or {@code metallb-speaker}
     * @param host the node or Pod that the component runs on
     */
    public EventRecorder(KubernetesClient client, String component, String host, Metrics metrics, Clock clock) {
        this(client, component, host, metrics, clock, MAX_PENDING);
    }

    /** Creates a recorder with the given limit on pending Events. */
    public EventRecorder(
            KubernetesClient client, String component, String host, Metrics metrics, Clock clock, int maxPending) {
        this.dropped = metrics.counter(
                        "metallb_k8s_events_dropped_total", "Number of Kubernetes Events that were not written.")
                .series();
        this.clock = clock;
        this.maxPending = maxPending;
        for (int i = 0; i < QUEUES; i++) {
            queues.add(new EventQueue(new EventWriter(client, component, host)));
        }
    }

    /**
     * Queues an Event.
     *
     * @param message names the object, field and value; invisible characters are escaped
     */
    public void record(ObjectRef about, Type type, EventReason reason, String message) {
        record(about, type, reason, message, Map.of());
    }

    /** Queues an Event with annotations. They describe one occurrence, so the Event is never merged with another. */
    public void record(
            ObjectRef about, Type type, EventReason reason, String message, Map<String, String> annotations) {
        if (pending.incrementAndGet() > maxPending) {
            pending.decrementAndGet();
            dropped.increment();
            return;
        }
        PendingEvent event = new PendingEvent(
                about,
                type,
                reason.toString(),
                ControlCharacters.escape(message),
                Map.copyOf(annotations),
                clock.instant());
        queues.get(Math.floorMod(about.key().hashCode(), QUEUES)).write(event, this::onCompleted);
    }

    private void onCompleted(boolean written) {
        pending.decrementAndGet();
        if (!written) {
            dropped.increment();
        }
    }

    /** Stops immediately, and drops the pending Events. */
    @Override
    public void close() {
        LOG.atDebug().addKeyValue("waiting", pending.get()).log("stopping the Event recorder");
        queues.forEach(EventQueue::close);
    }
}
