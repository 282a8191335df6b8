package dev.metallbj.runtime.kubernetes.watch;

import dev.metallbj.runtime.kubernetes.http.ApiTimeouts;
import dev.metallbj.runtime.kubernetes.http.RequestQuery;
import dev.metallbj.runtime.kubernetes.http.TimedExchange;
import dev.metallbj.runtime.log.LogEvent;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.http.StandardHttpRequest;
import io.fabric8.kubernetes.client.utils.Utils;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects watches that are open but no longer receive events. Thread-safe.
 *
 * <p>A client sends nothing on a watch, so it does not notice when the API server loses power or a firewall drops the
 * connection. The idle timeout of {@link TimedExchange} ends such a watch, and fabric8 resumes it without a list. This
 * class ends idle watches earlier when another request times out. Some API servers send no bookmarks for a resource
 * that has not changed since it was listed; each restart of such a watch costs two small requests.
 *
 * <p>After an etcd restore, the API server's resourceVersion is lower than the client's, and the server sends no events
 * until it has caught up. When a watch resumes after a possible outage, this class therefore compares the two versions,
 * and forces a relist if the server's is lower.
 */
public final class WatchSupervisor implements Interceptor {

    /** The timeout for a watch's response headers. The request may have been sent on a connection that is dead too. */
    private static final Duration MAX_RESPONSE_TIMEOUT = Duration.ofSeconds(20);

    /**
     * An etcd restore takes longer than this. A watch that resumes sooner needs no comparison, as when a load balancer
     * closes idle connections every 30 s.
     */
    private static final long MIN_OUTAGE_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Duration PROBE_RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final long LOG_INTERVAL_NANOS = Duration.ofSeconds(60).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(WatchSupervisor.class);

    /**
     * The unwanted end of a watch.
     *
     * @param lastContact when the API server was last known to run with the same data, in {@link System#nanoTime}
     */
    private record Interruption(String key, long lastContact) {}

    private final long idleTimeoutNanos;
    private final Duration responseTimeout;
    private final Executor reader;
    private final Map<UUID, OpenWatch> requested = new ConcurrentHashMap<>();
    private final Set<TimedExchange> open = ConcurrentHashMap.newKeySet();
    private final Queue<Interruption> interruptions = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastRestart;

    private volatile Optional<KubernetesClient> client = Optional.empty();
    private long lastLogged = System.nanoTime() - LOG_INTERVAL_NANOS;

    /**
     * Creates an interceptor that must be added before all interceptors that change response bodies.
     *
     * @param reader runs tasks on the thread that reads the client's responses
     */
    public WatchSupervisor(ApiTimeouts timeouts, Executor reader) {
        this.idleTimeoutNanos = timeouts.watchIdle().toNanos();
        this.responseTimeout =
                Collections.min(List.of(timeouts.watchIdle(), timeouts.response(), MAX_RESPONSE_TIMEOUT));
        this.reader = reader;
        this.lastRestart = new AtomicLong(System.nanoTime() - idleTimeoutNanos);
    }

    /** Sets the client that this interceptor belongs to, and through which it reads the server's resourceVersion. */
    public void attachTo(KubernetesClient owner) {
        client = Optional.of(owner);
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        if (RequestQuery.isWatch(request) && builder instanceof HttpRequest.Builder http) {
            http.timeout(responseTimeout.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        if (!RequestQuery.isWatch(request)) {
            return consumer;
        }
        OpenWatch watch = new OpenWatch(consumer, request.uri());
        requested.put(request.id(), watch);
        return watch;
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        OpenWatch watch = requested.remove(request.id());
        if (watch != null && !response.isSuccessful()) {
            recordFailedStart(watch.key());
        } else if (watch != null && response.body() instanceof TimedExchange exchange) {
            open.add(exchange);
            if (followsOutage(watch)) {
                watch.setUnverified(true);
                verify(watch, exchange);
            }
            var _ = exchange.done().whenComplete((_, failure) -> {
                open.remove(exchange);
                recordEnd(watch, failure);
            });
        }
    }

    @Override
    public void afterConnectionFailure(HttpRequest request, Throwable failure) {
        OpenWatch watch = requested.remove(request.id());
        if (watch != null) {
            recordFailedStart(watch.key());
        }
        if (failure instanceof HttpTimeoutException && request instanceof StandardHttpRequest timedOut) {
            restartIdleWatches(Objects.requireNonNullElse(timedOut.getTimeout(), responseTimeout));
        }
    }

    /**
     * Restarts the watches that received nothing while a request timed out, because the API server may be gone. This
     * happens at most once per idle timeout, so that it adds little load to a server that is only busy.
     */
    private void restartIdleWatches(Duration waited) {
        long now = System.nanoTime();
        long last = lastRestart.get();
        if (now - last < idleTimeoutNanos || !lastRestart.compareAndSet(last, now)) {
            return;
        }
        for (TimedExchange exchange : open) {
            if (exchange.isIdleSince(now - waited.toNanos())) {
                exchange.abort(new HttpTimeoutException("the watch was idle while another request timed out"));
            }
        }
    }

    /** Records that a watch could not be started, unless its interruption is already known. */
    private void recordFailedStart(String key) {
        if (interruptions.stream().noneMatch(known -> known.key().equals(key))) {
            interruptions.add(new Interruption(key, System.nanoTime() - MIN_OUTAGE_NANOS));
        }
    }

    /** A cancellation is not an interruption: fabric8 cancels each watch after some minutes, and when it is closed. */
    private void recordEnd(OpenWatch watch, @Nullable Throwable failure) {
        long now = System.nanoTime();
        if (failure instanceof HttpTimeoutException || watch.isUnverified()) {
            interruptions.add(new Interruption(watch.key(), now - MIN_OUTAGE_NANOS));
        } else if (!(failure instanceof CancellationException)) {
            interruptions.add(new Interruption(watch.key(), now));
        }
    }

    /** Returns whether the API server may have been down since the previous watch ended. */
    private boolean followsOutage(OpenWatch watch) {
        String key = watch.key();
        return interruptions.stream()
                .filter(interruption -> interruption.key().equals(key))
                .findFirst()
                .filter(interruptions::remove)
                .filter(interruption -> System.nanoTime() - interruption.lastContact() >= MIN_OUTAGE_NANOS)
                .isPresent();
    }

    /** Checks that the API server's resourceVersion is at least the one at which the watch starts. */
    private void verify(OpenWatch watch, TimedExchange exchange) {
        OptionalLong seen = watch.resourceVersion();
        if (client.isEmpty() || seen.isEmpty()) {
            watch.setUnverified(false);
            return;
        }
        var _ = ResourceVersionProbe.send(client.get(), watch.uri(), responseTimeout)
                .thenAcceptAsync(present -> compare(watch, exchange, seen.getAsLong(), present), reader);
    }

    private void compare(OpenWatch watch, TimedExchange exchange, long seen, OptionalLong present) {
        if (exchange.done().isDone()) {
            return;
        }
        if (present.isEmpty()) {
            var _ = Utils.schedule(
                    reader, () -> verify(watch, exchange), PROBE_RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } else if (present.getAsLong() >= seen) {
            watch.setUnverified(false);
        } else {
            logRestore(watch, seen, present.getAsLong());
            watch.forceRelist(exchange);
        }
    }

    /** Logs one warning for all watches. */
    private void logRestore(OpenWatch watch, long seen, long present) {
        long now = System.nanoTime();
        if (now - lastLogged >= LOG_INTERVAL_NANOS) {
            lastLogged = now;
            LOG.atWarn()
                    .addKeyValue("event", LogEvent.STORE_WENT_BACK)
                    .addKeyValue("path", watch.uri().getPath())
                    .addKeyValue("seen", seen)
                    .addKeyValue("present", present)
                    .log("resourceVersion went backwards (was etcd restored from a snapshot?);"
                            + " relisting all resources");
        }
    }
}
