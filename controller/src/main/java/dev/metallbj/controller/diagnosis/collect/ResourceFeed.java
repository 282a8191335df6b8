package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.runtime.kubernetes.Backoff;
import dev.metallbj.runtime.kubernetes.BoundedRequests;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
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
 * Lists and then watches one kind, without keeping its objects. An informer would keep them all, and there are several
 * statuses and Events per Service. Failures are retried until {@link #close}. Any thread.
 */
final class ResourceFeed<T extends HasMetadata> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ResourceFeed.class);
    private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(30);
    private static final Backoff RETRY_BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(15));

    /** Keeps the needed parts of the objects. Calls are sequential and must not block. */
    interface Sink<T> {
        /** All objects are about to be listed; deletions may have been missed. */
        void beginRelist();

        /** The list is complete. */
        default void endRelist() {}

        /** An object was added or modified. */
        void put(T object);

        /** An object was deleted. */
        void remove(T object);
    }

    /** Whether the sink has all objects. */
    enum State {
        LOADING,
        SYNCED,
        /** The CRD is not installed. */
        NO_SUCH_KIND,
        /** RBAC denies the list or the watch. */
        FORBIDDEN
    }

    private final KubernetesClient client;
    private final Selection<T> selection;
    private final Sink<T> sink;
    private final ScheduledExecutorService thread;
    private final Runnable changed;
    private volatile State state = State.LOADING;
    private volatile Optional<Watch> watch = Optional.empty();
    private volatile boolean isClosed;

    /**
     * Creates the feed. It reads nothing until {@link #start}.
     *
     * @param thread runs the lists; feeds that share it hold one page in memory at a time
     * @param changed is called after each update of the sink or the state
     */
    ResourceFeed(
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

    void start() {
        client.getKubernetesSerialization().registerKubernetesResource(selection.type());
        thread.execute(() -> read(0));
    }

    State state() {
        return state;
    }

    /** Returns the RBAC permission that the feed needs. */
    String permission() {
        return WatchPermissions.describe("watch", selection);
    }

    private void read(int failures) {
        if (isClosed) {
            return;
        }
        try {
            ListOptions from = options()
                    .withResourceVersion(list())
                    .withAllowWatchBookmarks(true)
                    .build();
            watch = Optional.of(objects(client).watch(from, new Changes()));
            enter(State.SYNCED);
            if (isClosed) {
                close();
            }
        } catch (RuntimeException e) {
            LOG.atDebug().setCause(e).log("cannot " + permission());
            enter(
                    switch (e instanceof KubernetesClientException failure ? failure.getCode() : 0) {
                        case HttpURLConnection.HTTP_NOT_FOUND -> State.NO_SUCH_KIND;
                        case HttpURLConnection.HTTP_FORBIDDEN -> State.FORBIDDEN;
                        default -> State.LOADING;
                    });
            readLater(failures + 1);
        }
    }

    /** Returns the resource version of the list. */
    private String list() {
        BoundedRequests requests = new BoundedRequests(client, PAGE_TIMEOUT);
        ListOptions options = options().withLimit(Listings.PAGE).build();
        while (true) {
            KubernetesResourceList<T> page =
                    requests.send(bounded -> objects(bounded).list(options));
            if (options.getContinue() == null) {
                enter(State.LOADING);
                sink.beginRelist();
            }
            page.getItems().forEach(sink::put);
            changed.run();
            String next = page.getMetadata().getContinue();
            if (isClosed) {
                return page.getMetadata().getResourceVersion();
            }
            if (next == null || next.isEmpty()) {
                sink.endRelist();
                return page.getMetadata().getResourceVersion();
            }
            options.setContinue(next);
        }
    }

    private FilterWatchListDeletable<T, KubernetesResourceList<T>, Resource<T>> objects(KubernetesClient from) {
        var all = from.resources(selection.type());
        return selection.namespace().isEmpty() ? all.inAnyNamespace() : all.inNamespace(selection.namespace());
    }

    private ListOptionsBuilder options() {
        return new ListOptionsBuilder()
                .withLabelSelector(selection.labels().isEmpty() ? null : selection.labels())
                .withFieldSelector(selection.fields().isEmpty() ? null : selection.fields());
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
                    () -> read(failures), RETRY_BACKOFF.delay(failures, 0.5).toNanos(), TimeUnit.NANOSECONDS);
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

        /** The client reconnects automatically, except after 410 Gone. */
        @Override
        public void onClose(WatcherException e) {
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
