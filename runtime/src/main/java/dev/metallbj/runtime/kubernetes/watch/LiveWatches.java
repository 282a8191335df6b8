package dev.metallbj.runtime.kubernetes.watch;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import io.fabric8.kubernetes.client.utils.Utils;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps watches from being deaf.
 *
 * <p>The client sends nothing on a watch, so it does not notice when the API server has lost power or a firewall has forgotten the connection. But the
 * server sends a bookmark every minute. A watch that has been silent for longer is ended, and the client begins it anew where it was: no list, no
 * word. Of a kind that has not changed since it was listed some servers send none; then such a beginning costs two small requests.
 *
 * <p>After a restored snapshot of etcd the server's revisions are lower than those that the client has seen, and it tells nothing until they are higher
 * again. So where a watch goes on after the server may have been away, the two are compared, and where it has gone back everything is listed anew.
 *
 * <p>Any thread.
 */
public final class LiveWatches implements Interceptor {

    /** The server's minute, and some seconds for both sides to be busy. */
    public static final Duration SILENCE = Duration.ofSeconds(75);

    /** At most until an answer begins: the request may have gone into a connection that is dead too. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    /**
     * Nobody replaces a store and has its API server ready again in less. A load balancer that ends idle connections, as some do every half minute, costs no
     * comparison.
     */
    private static final long AWAY_NANOS = Duration.ofSeconds(1).toNanos();

    private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

    /** Requests that have no answer yet. One that fails ends without a word, so the oldest are forgotten. */
    private static final int UNDER_WAY = 64;

    private static final long QUIET_NANOS = Duration.ofSeconds(60).toNanos();

    private static final Logger LOG = LoggerFactory.getLogger(LiveWatches.class);

    private final long silence;
    private final Duration answer;
    private final Executor reader;
    private final Map<UUID, OpenWatch> requested = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<UUID, OpenWatch> eldest) {
            return size() > UNDER_WAY;
        }
    };

    private final Set<OpenWatch> open = ConcurrentHashMap.newKeySet();

    /**
     * The end of a watch that the client did not want.
     *
     * @param seen when the server was certainly there, and with its old store, in monotonic nanoseconds
     */
    private record Loss(String watch, long seen) {}

    private final Queue<Loss> losses = new ConcurrentLinkedQueue<>();

    private volatile Optional<KubernetesClient> client = Optional.empty();
    private long lastGivenUp;
    private long lastLine = System.nanoTime() - QUIET_NANOS;

    /**
     * To be added to a client before all interceptors that change what is read.
     *
     * @param silence without news for so long a watch is begun anew; usually {@link #SILENCE}
     * @param reader runs on the thread on which the client reads answers
     */
    public LiveWatches(Duration silence, Executor reader) {
        this.silence = silence.toNanos();
        this.answer = silence.compareTo(ANSWER) < 0 ? silence : ANSWER;
        this.reader = reader;
        this.lastGivenUp = System.nanoTime() - this.silence;
    }

    /** Those of one client; empty where it has none. */
    public static Optional<LiveWatches> of(KubernetesClient client) {
        return client.getHttpClient() instanceof RequestTags tags
                ? Optional.ofNullable(tags.getTag(LiveWatches.class))
                : Optional.empty();
    }

    /** Says which client this belongs to, which asks the API server for its revision. */
    public void belongTo(KubernetesClient owner) {
        client = Optional.of(owner);
    }

    /**
     * A request has got no answer in time. Perhaps the API server is gone, and the watches that have heard nothing since then will not hear anything: they are
     * begun anew. Not more often than each would be by itself, because a busy server does not become less so.
     *
     * @param begun when it was sent, in monotonic nanoseconds
     */
    public void unanswered(long begun) {
        synchronized (requested) {
            long now = System.nanoTime();
            if (now - lastGivenUp < silence) {
                return;
            }
            lastGivenUp = now;
        }
        for (OpenWatch watch : open) {
            if (watch.isSilentSince(begun)) {
                watch.giveUp();
            }
        }
    }

    @Override
    public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
        // In JDK 25 the time of a request is that until its answer begins.
        if (isWatch(request) && builder instanceof HttpRequest.Builder limited) {
            limited.timeout(answer.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public AsyncBody.Consumer<List<ByteBuffer>> consumer(
            AsyncBody.Consumer<List<ByteBuffer>> consumer, HttpRequest request) {
        if (!isWatch(request)) {
            return consumer;
        }
        OpenWatch watch = new OpenWatch(consumer, request.uri(), silence);
        String name = watch.name();
        boolean askedInVain;
        synchronized (requested) {
            askedInVain = requested.values().removeIf(before -> before.name().equals(name));
            requested.put(request.id(), watch);
        }
        if (askedInVain) {
            missed(name);
        }
        return watch;
    }

    @Override
    public void after(HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> consumer) {
        OpenWatch watch;
        synchronized (requested) {
            watch = requested.remove(request.id());
        }
        if (watch != null && !response.isSuccessful()) {
            missed(watch.name());
        } else if (watch != null && response.body() instanceof AsyncBody body) {
            watch.begin(body);
            open.add(watch);
            if (followsAbsence(watch)) {
                watch.doubt(true);
                compare(watch);
            }
            var _ = body.done().whenComplete((nothing, failed) -> ended(watch, failed));
        }
    }

    private static boolean isWatch(HttpRequest request) {
        String query = request.uri().getQuery();
        return query != null && query.contains("watch=true");
    }

    /** The server did not give the watch that was asked for. Where one was lost before, that is known already. */
    private void missed(String name) {
        if (losses.stream().noneMatch(loss -> loss.watch().equals(name))) {
            losses.add(new Loss(name, System.nanoTime() - AWAY_NANOS));
        }
    }

    private void ended(OpenWatch watch, @Nullable Throwable failed) {
        open.remove(watch);
        long now = System.nanoTime();
        if (watch.isGivenUp() || watch.isDoubtful()) {
            losses.add(new Loss(watch.name(), now - AWAY_NANOS));
        } else if (!(failed instanceof CancellationException)) {
            losses.add(new Loss(watch.name(), now));
        }
    }

    /** Whether the server may have been away since the watch before this one. */
    private boolean followsAbsence(OpenWatch watch) {
        String name = watch.name();
        return losses.stream()
                .filter(loss -> loss.watch().equals(name))
                .findFirst()
                .filter(losses::remove)
                .filter(loss -> System.nanoTime() - loss.seen() >= AWAY_NANOS)
                .isPresent();
    }

    /** Whether the store is still as far as the watch was told by the one before. */
    private void compare(OpenWatch watch) {
        OptionalLong seen = watch.revision();
        if (client.isEmpty() || seen.isEmpty()) {
            watch.doubt(false);
            return;
        }
        var _ = StoreRevision.ask(client.get(), watch.uri(), answer)
                .thenAcceptAsync(present -> compare(watch, seen.getAsLong(), present), reader);
    }

    private void compare(OpenWatch watch, long seen, OptionalLong present) {
        if (watch.isOver()) {
            return;
        }
        if (present.isEmpty()) {
            var _ = Utils.schedule(Runnable::run, () -> compare(watch), ASK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
        } else if (present.getAsLong() >= seen) {
            watch.doubt(false);
        } else {
            say(watch, seen, present.getAsLong());
            try {
                watch.expire();
            } catch (Exception failed) {
                LOG.atDebug().setCause(failed).log("a watch ends");
                watch.giveUp();
            }
        }
    }

    /** Once for all watches. */
    private void say(OpenWatch watch, long seen, long present) {
        long now = System.nanoTime();
        if (now - lastLine >= QUIET_NANOS) {
            lastLine = now;
            LOG.atWarn()
                    .addKeyValue("event", "storeWentBack")
                    .addKeyValue("path", watch.uri().getPath())
                    .addKeyValue("seen", seen)
                    .addKeyValue("present", present)
                    .log("resourceVersion went backwards (was etcd restored from a snapshot?);"
                            + " relisting all resources");
        }
    }
}
