package dev.metallbj.controller.service.pool;

import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.operator.Operators;
import dev.metallbj.controller.service.watch.ListedObjects;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.kubernetes.Specs;
import dev.metallbj.runtime.kubernetes.informer.TrimmedStore;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * A cache of objects that affect all primary resources. JOSDK would reconcile each primary resource for every change,
 * in arbitrary order. This source only signals a change, so that one ordered pass can handle it.
 *
 * @param <R> the watched resource
 * @param <P> the primary resource
 */
final class SharedEventSource<R extends HasMetadata, P extends HasMetadata> extends InformerEventSource<R, P> {

    private final Runnable changed;
    private final Runnable touched;
    private final Class<R> type;
    private final String namespace;
    private final AtomicLong newest = new AtomicLong();

    /**
     * Creates the source. Both callbacks run on the client's thread, also before the first sync, and must not block.
     *
     * @param name a name that is unique in the operator
     * @param namespace the namespace to watch; empty for the whole cluster
     * @param changed called when an object is created or deleted, or its spec or labels change
     * @param touched called for all other changes, such as status updates
     */
    SharedEventSource(
            String name,
            Class<R> type,
            String namespace,
            EventSourceContext<P> context,
            Runnable changed,
            Runnable touched) {
        super(configuration(name, type, namespace, context.getPrimaryResourceClass()), context);
        this.changed = changed;
        this.touched = touched;
        this.type = type;
        this.namespace = namespace;
    }

    private static <R extends HasMetadata> InformerEventSourceConfiguration<R> configuration(
            String name, Class<R> type, String namespace, Class<? extends HasMetadata> primary) {
        var builder = InformerEventSourceConfiguration.from(type, primary)
                .withName(name)
                // With both mappers set, JOSDK keeps no index between primary and secondary resources.
                .withSecondaryToPrimaryMapper(resource -> Set.of())
                .withPrimaryToSecondaryMapper(resource -> Set.of())
                .withItemStore(new TrimmedStore<>())
                .withComparableResourceVersion(Operators.CACHE_OWN_WRITES)
                .withInformerListLimit(Listings.PAGE);
        return namespace.isEmpty()
                ? builder.withWatchAllNamespaces().build()
                : builder.withNamespaces(Set.of(namespace)).build();
    }

    /** Returns all cached objects, in no particular order. */
    List<R> all() {
        return list(resource -> true).toList();
    }

    /** Lists the stored objects on the calling thread, and returns a test of whether the cache has reached them. */
    BooleanSupplier listStored(Term term) {
        ListedObjects listed = ListedObjects.read(term, type, namespace);
        return () -> listed.isReachedBy(newest.get(), this::all);
    }

    private void recordEvent(R resource) {
        newest.accumulateAndGet(ListedObjects.revisionOf(resource), Math::max);
    }

    @Override
    public void onAdd(R resource) {
        super.onAdd(resource);
        changed.run();
        recordEvent(resource);
    }

    @Override
    public void onUpdate(R before, R after) {
        super.onUpdate(before, after);
        (Specs.areSame(before.getMetadata(), after.getMetadata()) ? touched : changed).run();
        recordEvent(after);
    }

    @Override
    public synchronized void onDelete(R resource, boolean finalStateUnknown) {
        super.onDelete(resource, finalStateUnknown);
        changed.run();
        recordEvent(resource);
    }
}
