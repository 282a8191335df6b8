package dev.metallbj.runtime.kubernetes.informer;

import dev.metallbj.runtime.kubernetes.Clients;
import dev.metallbj.runtime.kubernetes.Listings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A group of caches. They are declared first and then started in sequence, so that only one list is in memory at a
 * time. They retry forever while the API server is unreachable, and relist after 410 Gone.
 *
 * <p>Listeners run on the client's callback thread, one call at a time, and must not block. A cache is synced once its
 * listener has received an ADDED change for every object. One thread must declare and start the caches.
 */
public final class Informers implements AutoCloseable {

    private final KubernetesClient client;
    private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
    private final List<ObjectCache<?>> caches = new ArrayList<>();
    private final AtomicBoolean notified = new AtomicBoolean();
    private volatile Runnable onSynced = () -> {};

    /**
     * Creates an empty group.
     *
     * @param client created by {@link Clients}; this class does not close it
     */
    public Informers(KubernetesClient client) {
        this.client = client;
    }

    /**
     * Declares a cache, which stays empty until {@link #start}.
     *
     * @param listener receives every change, including those before the first sync
     */
    public <T extends HasMetadata> ObjectCache<T> add(Selection<T> selection, Consumer<Change<T>> listener) {
        return add(selection, object -> {}, listener);
    }

    /**
     * Declares a cache whose objects are trimmed.
     *
     * @param trim removes the unused parts of an object before it is stored
     */
    public <T extends HasMetadata> ObjectCache<T> add(
            Selection<T> selection, Consumer<? super T> trim, Consumer<Change<T>> listener) {
        TrimmedStore<T> store = new TrimmedStore<>(trim);
        ObjectCache<T> cache = new ObjectCache<>(store);
        String resource = selection.type().getSimpleName();
        SharedIndexInformer<T> informer = informable(selection)
                .runnableInformer(0)
                .removeNamespaceIndex()
                .itemStore(store)
                .exceptionHandler(new RetryingExceptionHandler(resource))
                .addEventHandler(new ChangeHandler<>(store, cache, listener, this::onCacheSynced));
        informers.add(informer);
        caches.add(cache);
        return cache;
    }

    /** Starts the caches in the order of their declaration, each after the previous one is synced. Does not block. */
    public void start() {
        start(() -> {});
    }

    /**
     * Starts the caches, as {@link #start()} does.
     *
     * @param onSynced is called once on the client's callback thread when all caches are synced, and must not block
     */
    public void start(Runnable onSynced) {
        this.onSynced = onSynced;
        CompletionStage<Void> before = CompletableFuture.completedFuture(null);
        for (SharedIndexInformer<?> informer : informers) {
            before = before.thenCompose(done -> informer.start());
        }
    }

    private void onCacheSynced() {
        if (synced() && notified.compareAndSet(false, true)) {
            onSynced.run();
        }
    }

    /** Returns whether all caches are synced. */
    public boolean synced() {
        for (ObjectCache<?> cache : caches) { // no stream, because this runs for every change
            if (!cache.synced()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns the resourceVersion of the newest list, or 0 before the first. Unlike the resourceVersions of the listed
     * objects, it also covers deletions. Thread-safe once the caches are declared.
     */
    public long listRevision() {
        return caches.stream()
                .mapToLong(cache -> cache.progress().listRevision())
                .max()
                .orElse(0);
    }

    /** Stops all watches. The caches keep their objects. */
    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::stop);
    }

    private <T extends HasMetadata> Informable<T> informable(Selection<T> selection) {
        var all = client.resources(selection.type());
        if (!selection.name().isEmpty()) {
            return selection.namespace().isEmpty()
                    ? all.withName(selection.name())
                    : all.inNamespace(selection.namespace()).withName(selection.name());
        }
        var scoped = selection.namespace().isEmpty() ? all.inAnyNamespace() : all.inNamespace(selection.namespace());
        var labelled = selection.labels().isEmpty() ? scoped : scoped.withLabelSelector(selection.labels());
        String[] field = selection.fields().split("=", 2);
        return (field.length < 2 ? labelled : labelled.withField(field[0], field[1])).withLimit(Listings.PAGE);
    }
}
