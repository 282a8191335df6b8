package dev.metallbj.controller.status.collect;

import dev.metallbj.controller.allocator.ServiceKey;
import java.lang.ref.WeakReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Keeps the statuses of each Service: one value per node, sorted by node. One writer; any thread reads. */
final class ServiceIndex<T extends ServiceIndex.Status<V>, V> implements ResourceFeed.Sink<T> {
    /** An object in which one node reports on one Service. */
    interface Status<V> {
        /** Returns empty until the speaker has written the status. */
        Optional<ServiceKey> service();

        V value();
    }

    private final Map<ServiceKey, List<V>> values = new ConcurrentHashMap<>();

    /** A node reports the same value for thousands of Services, so equal values are interned. */
    private final Map<V, WeakReference<V>> interned = new WeakHashMap<>();

    private final Comparator<V> byNode;
    private volatile Instant lastPut = Instant.EPOCH;

    ServiceIndex(Function<V, String> node) {
        this.byNode = Comparator.comparing(node);
    }

    @Override
    public void beginRelist() {
        values.clear();
    }

    @Override
    public void put(T status) {
        status.service().ifPresent(service -> {
            List<V> all = ofOtherNodes(service, status.value());
            all.add(intern(status.value()));
            all.sort(byNode);
            values.put(service, List.copyOf(all));
            lastPut = Instant.now();
        });
    }

    @Override
    public void remove(T status) {
        status.service().ifPresent(service -> {
            List<V> rest = ofOtherNodes(service, status.value());
            values.compute(service, (_, _) -> rest.isEmpty() ? null : List.copyOf(rest));
        });
    }

    private synchronized V intern(V value) {
        return Objects.requireNonNullElse(
                interned.computeIfAbsent(value, WeakReference::new).get(), value);
    }

    private List<V> ofOtherNodes(ServiceKey service, V value) {
        List<V> others = new ArrayList<>(values.getOrDefault(service, List.of()));
        others.removeIf(other -> byNode.compare(other, value) == 0);
        return others;
    }

    Instant lastPut() {
        return lastPut;
    }

    /** Returns a live view. */
    Map<ServiceKey, List<V>> all() {
        return values;
    }
}
