package dev.metallbj.controller.service.watch;

import static java.util.Objects.requireNonNull;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.leader.Term;
import dev.metallbj.controller.service.request.ServiceViews;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.ResourceEventAware;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Exposes JOSDK's Service cache and reports deletions. JOSDK reports a deletion only if a finalizer delays it, and an
 * IP must not delay the deletion of a Service. JOSDK's mode without finalizers can lose a creation that directly
 * follows a deletion, because 5.3.2 drops the resource's state together with its pending event.
 */
public final class ServiceEventSource extends AbstractEventSource<Service, Service>
        implements ResourceEventAware<Service>, LatestServiceCache.Cache {

    private final Consumer<Service> deleted;
    private final Consumer<ServiceKey> changed;
    private final AtomicLong newest = new AtomicLong();
    private volatile @Nullable IndexerResourceCache<Service> cache;
    private volatile boolean hasSeenEvent;
    private volatile Consumer<ServiceKey> listener = _ -> {};

    /**
     * Creates the source. Both callbacks run on the client's thread before JOSDK queues the event, and must not block.
     *
     * @param deleted receives the last state of a deleted Service
     * @param changed receives a changed Service that JOSDK does not reconcile
     */
    public ServiceEventSource(Consumer<Service> deleted, Consumer<ServiceKey> changed) {
        super(Service.class, "deletedServices");
        this.deleted = deleted;
        this.changed = changed;
    }

    /** Sets the cache, once JOSDK has created it. */
    public void readFrom(IndexerResourceCache<Service> primary) {
        cache = primary;
    }

    @Override
    public Optional<Service> get(ServiceKey key) {
        return cache().get(new ResourceID(key.name(), key.namespace()));
    }

    @Override
    public List<Service> all() {
        return cache().list(service -> true).toList();
    }

    /** Returns whether the cache can be read, which fails until JOSDK has started its informer. Any thread. */
    public boolean hasCache() {
        return hasSeenEvent || cache instanceof AbstractEventSource<?, ?> primary && primary.isRunning();
    }

    /** Returns all cached Services; none before the cache exists. Any thread. */
    public List<Service> seen() {
        return hasCache() ? all() : List.of();
    }

    /**
     * Returns a test of whether the cache shows the previous leader's writes. If the watch has not reached the last one,
     * this lists the Services on the calling thread, because the cache may be current without ever showing that version:
     * the Service may have been deleted, or etcd restored.
     *
     * @param lastWrite a resourceVersion that is at least that of the last write, if there was one
     * @throws io.fabric8.kubernetes.client.KubernetesClientException if a request fails
     */
    public BooleanSupplier listStored(Term term, Optional<String> lastWrite) {
        // A leader that did not release the Lease may have seen and written more than it recorded there.
        if (!term.followsUnreleasedLease()
                && newest.get() >= lastWrite.map(ResourceVersions::number).orElse(0L)) {
            return () -> true;
        }
        ListedObjects listed = ListedObjects.read(term, Service.class, "");
        return () -> listed.isReachedBy(newest.get(), this::all);
    }

    /** Returns the highest resourceVersion that the watch has seen; 0 if they are not numeric. Any thread. */
    public long revision() {
        return newest.get();
    }

    /** Resets the highest resourceVersion after a relist, because etcd may have been restored to an older state. */
    public void resetRevision() {
        if (newest.get() == 0) {
            return; // Nothing to reset, and JOSDK may not have started its informer yet.
        }
        long highest = 0;
        for (Service service : all()) {
            highest = Math.max(highest, ResourceVersions.number(service.resourceVersion()));
        }
        newest.set(highest);
    }

    /**
     * Sets the only listener for created, changed and deleted Services. It runs on the client's thread and must not
     * block.
     */
    public void setListener(Consumer<ServiceKey> newListener) {
        listener = newListener;
    }

    private void recordEvent(Service service) {
        hasSeenEvent = true;
        listener.accept(ServiceViews.key(service));
        newest.accumulateAndGet(ResourceVersions.number(service.resourceVersion()), Math::max);
    }

    @Override
    public void onResourceCreated(Service service) {
        recordEvent(service);
    }

    @Override
    public void onResourceDeleted(Service service) {
        recordEvent(service);
        deleted.accept(service);
    }

    /**
     * Handles two cases that JOSDK does not. After a relist, a recreated Service appears as an update. A Service that a
     * finalizer keeps from being deleted still needs its status maintained, but JOSDK does not reconcile it.
     */
    @Override
    public void onResourceUpdated(Service after, Service before) {
        recordEvent(after);
        if (!after.isSameAs(before)) {
            deleted.accept(before);
        }
        if (after.isMarkedForDeletion()) {
            changed.accept(ServiceViews.key(after));
        }
    }

    /** Returns nothing, because this source reports primary resources. */
    @Override
    public Set<Service> getSecondaryResources(Service primary) {
        return Set.of();
    }

    private IndexerResourceCache<Service> cache() {
        return requireNonNull(cache, "the operator makes its event sources first");
    }
}
