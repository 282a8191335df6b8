package dev.metallbj.controller.overview.watch;

import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.kubernetes.WatchRights;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.FilterWatchListDeletable;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists and then watches one kind, and keeps none of its objects. An informer would keep them all, and of statuses and Events there are several for each Service. What fails is
 * tried again until {@link #close}. Any thread.
 */
final class Feed<T extends HasMetadata> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Feed.class);
    private static final Duration FOR_A_PAGE = Duration.ofSeconds(30);
    private static final Backoff AGAIN = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(15));

    /** Keeps what matters of the objects. One call at a time; must not block. */
    interface Sink<T> {
        /** All objects are about to be listed; deletions may have been missed. */
        void restart();

        /** An object is new, or has changed. */
        void put(T object);

        /** An object was deleted. */
        void remove(T object);
    }

    /** How much the sink knows. */
    enum State {
        UNREAD,
        READ,
        /** The API server does not have the kind. */
        NO_SUCH_KIND,
        /** The role does not allow it. */
        FORBIDDEN
    }

    private final KubernetesClient client;
    private final Selection<T> selection;
    private final Sink<T> sink;
    private final ScheduledExecutorService thread;
    private final Runnable changed;
    private volatile State state = State.UNREAD;
    private volatile Optional<Watch> watch = Optional.empty();
    private volatile boolean isClosed;

    /**
     * Reads nothing before {@link #start}.
     *
     * @param thread lists; feeds that share one have one page in memory at a time
     * @param changed is called after the sink was told something, and when the state changes
     */
    Feed(
            KubernetesClient client,
            Selection<T> selection,
            Sink<T> sink,
            ScheduledExecutorService thread,
            Runnable changed) {
        this.client = client;
        this.selection = selection;
        this.sink = sink;
        this.thread = thread;
        this.changed = changed;
    }

    /** Returns at once. */
    void start() {
        client.getKubernetesSerialization().registerKubernetesResource(selection.type());
        thread.execute(() -> read(0));
    }

    State state() {
        return state;
    }

    /** What the role has to allow. */
    String right() {
        return "watch " + WatchRights.words(selection);
    }

    private void read(int failures) {
        try {
            ListOptions from = options()
                    .withResourceVersion(list())
                    .withAllowWatchBookmarks(true)
                    .build();
            watch = Optional.of(objects(client).watch(from, new Changes()));
            enter(State.READ);
            if (isClosed) {
                close();
            }
        } catch (RuntimeException failed) {
            LOG.atDebug().setCause(failed).log("cannot " + right());
            enter(
                    switch (failed instanceof KubernetesClientException refused ? refused.getCode() : 0) {
                        case HttpURLConnection.HTTP_NOT_FOUND -> State.NO_SUCH_KIND;
                        case HttpURLConnection.HTTP_FORBIDDEN -> State.FORBIDDEN;
                        default -> State.UNREAD;
                    });
            readLater(failures + 1);
        }
    }

    /** Returns the resource version of the list. */
    private String list() {
        BoundedRequests requests = new BoundedRequests(client, FOR_A_PAGE);
        ListOptions options = options().withLimit(Listings.PAGE).build();
        while (true) {
            KubernetesResourceList<T> page =
                    requests.make(bounded -> objects(bounded).list(options));
            if (options.getContinue() == null) {
                enter(State.UNREAD);
                sink.restart();
            }
            page.getItems().forEach(sink::put);
            changed.run();
            String next = page.getMetadata().getContinue();
            if (isClosed || next == null || next.isEmpty()) {
                return page.getMetadata().getResourceVersion();
            }
            options.setContinue(next);
        }
    }

    private FilterWatchListDeletable<T, KubernetesResourceList<T>, Resource<T>> objects(KubernetesClient by) {
        var all = by.resources(selection.type());
        return selection.namespace().isEmpty() ? all.inAnyNamespace() : all.inNamespace(selection.namespace());
    }

    private ListOptionsBuilder options() {
        return new ListOptionsBuilder().withFieldSelector(selection.fields().isEmpty() ? null : selection.fields());
    }

    private void enter(State next) {
        if (state != next) {
            state = next;
            changed.run();
        }
    }

    private synchronized void readLater(int failures) {
        if (!isClosed) {
            var _ = thread.schedule(
                    () -> read(failures), AGAIN.delay(failures, 0.5).toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private final class Changes implements Watcher<T> {
        @Override
        public void eventReceived(Action action, T object) {
            switch (action) {
                case ADDED, MODIFIED -> sink.put(object);
                case DELETED -> sink.remove(object);
                case BOOKMARK, ERROR -> {
                    return;
                }
            }
            changed.run();
        }

        /** The client reconnects by itself, and gives up only at a gap (410 Gone). */
        @Override
        public void onClose(WatcherException gap) {
            readLater(1);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
        }
        watch.ifPresent(Watch::close);
    }
}
