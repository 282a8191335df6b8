package dev.metallbj.runtime.kubernetes.events;

import dev.metallbj.runtime.kubernetes.Causes;
import dev.metallbj.runtime.kubernetes.DirectRequests;
import dev.metallbj.runtime.kubernetes.Failure;
import dev.metallbj.text.EventReason;
import dev.metallbj.text.Truncation;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes core/v1 Events in the same form as client-go's recorder. It remembers recent Events, so that a repetition
 * increments a count instead of creating an object. Owned by the thread of one {@link EventQueue}.
 */
final class EventWriter {

    /** The outcome of one attempt. */
    enum Outcome {
        WRITTEN,
        /** The Event can never be written, for example because its namespace is being deleted. */
        REFUSED,
        /** The failure is temporary. */
        UNREACHABLE
    }

    /** How long an Event is reused for repetitions. By default, the API server deletes it after an hour. */
    static final Duration WINDOW = Duration.ofMinutes(50);

    /** The history needs each occurrence of these Events, and of those with annotations. The rate limit still applies. */
    private static final Set<String> HISTORY_REASONS = Stream.of(
                    EventReason.IP_ALLOCATED,
                    EventReason.ANNOUNCE_FAILED,
                    EventReason.SESSION_UP,
                    EventReason.SESSION_DOWN)
            .map(EventReason::toString)
            .collect(Collectors.toUnmodifiableSet());

    /** The size of the LRU cache of recent Events. An entry takes about 400 bytes. */
    private static final int MAX_RECENT_EVENTS = 64;

    /** The events.k8s.io API rejects longer messages. */
    private static final int MAX_MESSAGE_LENGTH = 1024;

    /** An Event's name has at most 253 characters, of which a dot and the hexadecimal time take 17. */
    private static final int MAX_NAME_PREFIX_LENGTH = 253 - 17;

    private static final Logger LOG = LoggerFactory.getLogger(EventWriter.class);

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    private final KubernetesClient client;
    private final String component;
    private final String host;
    private final EventRateLimiter rateLimiter = new EventRateLimiter();
    private long lastNanos;
    private final Map<PendingEvent.Identity, Written> recent = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<PendingEvent.Identity, Written> eldest) {
            return size() > MAX_RECENT_EVENTS;
        }
    };

    EventWriter(KubernetesClient client, String component, String host) {
        this.client = client;
        this.component = component;
        this.host = host;
    }

    /** Applies the rate limit. Call it once per Event, not once per attempt. */
    boolean tryAcquire(PendingEvent event) {
        return rateLimiter.tryAcquire(event);
    }

    /**
     * Returns a name for a new Event in client-go's form: the object's name and the hexadecimal time. Call it once per
     * Event, so that a retry after a lost response does not create a duplicate.
     */
    String newName(PendingEvent event) {
        String about = event.about().name();
        String start = Truncation.prefix(about, MAX_NAME_PREFIX_LENGTH);
        while (start.endsWith(".") || start.endsWith("-")) {
            start = start.substring(0, start.length() - 1); // A name segment must not end with these.
        }
        return start + "." + Long.toHexString(uniqueNanos(event.at()));
    }

    /**
     * Makes one attempt to write an Event.
     *
     * @param name the result of {@link #newName}, which must be the same for each attempt
     */
    Outcome write(PendingEvent event, String name) {
        Written before = recent.get(event.identity());
        boolean repeats = before != null && before.first().plus(WINDOW).isAfter(event.at());
        try {
            if (repeats && before != null && incrementCount(event, before)) {
                return Outcome.WRITTEN;
            }
            create(event, name);
            return Outcome.WRITTEN;
        } catch (KubernetesClientException e) {
            return outcome(e, event);
        }
    }

    /** Sends plain JSON, which avoids loading fabric8's Event classes and parsing the response. */
    private void create(PendingEvent event, String name) {
        try {
            client.raw("/api/v1/namespaces/" + namespace(event) + "/events", "POST", object(event, name));
        } catch (KubernetesClientException e) {
            // A conflict means that an earlier attempt created the Event, but its response was lost.
            if (Failure.of(e) != Failure.CONFLICT) {
                throw e;
            }
        }
        if (event.annotations().isEmpty() && !HISTORY_REASONS.contains(event.reason())) {
            recent.put(event.identity(), new Written(name, event.at(), 1));
        }
    }

    /** Increments the count of an earlier Event. Returns false if that Event no longer exists. */
    private boolean incrementCount(PendingEvent event, Written before) {
        int count = before.count() + 1;
        String path = "api/v1/namespaces/" + namespace(event) + "/events/" + before.name();
        try {
            DirectRequests.mergePatch(
                    client, path, Map.of("count", count, "lastTimestamp", SECONDS.format(event.at())));
        } catch (KubernetesClientException e) {
            if (Failure.of(e) == Failure.GONE) {
                return false;
            }
            throw e;
        }
        recent.put(event.identity(), new Written(before.name(), before.first(), count));
        return true;
    }

    private Map<String, Object> object(PendingEvent event, String name) {
        String at = SECONDS.format(event.at());
        ObjectRef about = event.about();
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("apiVersion", "v1");
        object.put("kind", "Event");
        Map<String, Object> metadata = new LinkedHashMap<>(Map.of("name", name, "namespace", namespace(event)));
        if (!event.annotations().isEmpty()) {
            metadata.put("annotations", event.annotations());
        }
        object.put("metadata", metadata);
        object.put(
                "involvedObject",
                Map.of(
                        "apiVersion", about.apiVersion(),
                        "kind", about.kind(),
                        "namespace", about.namespace(),
                        "name", about.name(),
                        "uid", about.uid(),
                        "resourceVersion", about.resourceVersion()));
        object.put("type", event.type().text());
        object.put("reason", event.reason());
        object.put("message", Truncation.fit(event.message(), MAX_MESSAGE_LENGTH));
        object.put("source", Map.of("component", component, "host", host));
        object.put("reportingComponent", component);
        object.put("reportingInstance", host);
        object.put("firstTimestamp", at);
        object.put("lastTimestamp", at);
        object.put("count", 1);
        return object;
    }

    private static Outcome outcome(KubernetesClientException e, PendingEvent event) {
        // An RBAC permission can still be granted. Retrying any other 403 would block the Events behind this one.
        if (Failure.of(e) != Failure.SERVER && !Failure.isDeniedByRbac(e)) {
            LOG.atDebug()
                    .addKeyValue(
                            "object",
                            event.about().namespace() + "/" + event.about().name())
                    .addKeyValue("reason", event.reason())
                    .addKeyValue("cause", Causes.line(e))
                    .log("the API server rejected an Event");
            return Outcome.REFUSED;
        }
        return Outcome.UNREACHABLE;
    }

    private static String namespace(PendingEvent event) {
        return event.about().namespace().isEmpty() ? "default" : event.about().namespace();
    }

    /** Returns the time in nanoseconds, increased if necessary so that no two Events have the same value. */
    private long uniqueNanos(Instant at) {
        lastNanos = Math.max(lastNanos + 1, at.getEpochSecond() * 1_000_000_000L + at.getNano());
        return lastNanos;
    }

    private record Written(String name, Instant first, int count) {}
}
