package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.kubernetes.model.Times;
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
final class ServiceIndex<T, V> implements ResourceFeed.Sink<T> {
    /** What one node reports on one Service. */
    private record Entry<V>(ServiceKey service, V value) {}

    private final Map<ServiceKey, List<V>> values = new ConcurrentHashMap<>();

    /** A node reports the same value for thousands of Services, so equal values are interned. */
    private final Map<V, WeakReference<V>> interned = new WeakHashMap<>();

    private final Function<T, Optional<Entry<V>>> reader;
    private final Comparator<V> byNode;
    private volatile Instant lastPut = Instant.EPOCH;

    /** @param reader returns empty until the speaker has written the status */
    private ServiceIndex(Function<T, Optional<Entry<V>>> reader, Function<V, String> node) {
        this.reader = reader;
        this.byNode = Comparator.comparing(node);
    }

    static ServiceIndex<ServiceL2Status, Announcement> ofAnnouncements() {
        return new ServiceIndex<>(ServiceIndex::announcement, Announcement::node);
    }

    static ServiceIndex<ServiceBGPStatus, Route> ofRoutes() {
        return new ServiceIndex<>(ServiceIndex::route, Route::node);
    }

    private static Optional<Entry<Announcement>> announcement(ServiceL2Status object) {
        return Optional.ofNullable(object.getStatus()).flatMap(status -> {
            List<String> interfaces = status.interfaces().stream()
                    .map(link -> link.name().intern())
                    .toList();
            Instant created = Times.parse(object.getMetadata().getCreationTimestamp());
            return entry(
                    status.serviceNamespace(),
                    status.serviceName(),
                    new Announcement(status.node().intern(), interfaces, created));
        });
    }

    private static Optional<Entry<Route>> route(ServiceBGPStatus object) {
        return Optional.ofNullable(object.getStatus())
                .flatMap(status -> entry(
                        status.serviceNamespace(), status.serviceName(), new Route(status.node(), status.peers())));
    }

    private static <V> Optional<Entry<V>> entry(String namespace, String name, V value) {
        return name.isEmpty()
                ? Optional.empty()
                : Optional.of(new Entry<>(new ServiceKey(namespace.intern(), name), value));
    }

    @Override
    public void beginRelist() {
        values.clear();
    }

    @Override
    public void put(T status) {
        reader.apply(status).ifPresent(entry -> {
            List<V> all = ofOtherNodes(entry);
            all.add(intern(entry.value()));
            all.sort(byNode);
            values.put(entry.service(), List.copyOf(all));
            lastPut = Instant.now();
        });
    }

    @Override
    public void remove(T status) {
        reader.apply(status).ifPresent(entry -> {
            List<V> rest = ofOtherNodes(entry);
            values.compute(entry.service(), (_, _) -> rest.isEmpty() ? null : List.copyOf(rest));
        });
    }

    private synchronized V intern(V value) {
        return Objects.requireNonNullElse(
                interned.computeIfAbsent(value, WeakReference::new).get(), value);
    }

    private List<V> ofOtherNodes(Entry<V> entry) {
        List<V> others = new ArrayList<>(values.getOrDefault(entry.service(), List.of()));
        others.removeIf(other -> byNode.compare(other, entry.value()) == 0);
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
