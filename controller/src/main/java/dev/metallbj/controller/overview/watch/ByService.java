package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.allocator.ServiceKey;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** What the nodes report about each Service: one value for each node, in the order of their names. Any thread. */
final class ByService<T extends ByService.Report<V>, V> implements Feed.Sink<T> {
    /** An object in which one node reports about one Service. */
    interface Report<V> {
        /** Empty until its speaker has written the status. */
        Optional<ServiceKey> service();

        /** What is kept of it. */
        V value();
    }

    private final Map<ServiceKey, List<V>> values = new ConcurrentHashMap<>();

    /** A node says the same about thousands of Services, which then share one value. */
    private final Map<V, WeakReference<V>> shared = new WeakHashMap<>();

    private final Comparator<V> byNode;
    private final Consumer<ServiceKey> changed;

    ByService(Function<V, String> node, Consumer<ServiceKey> changed) {
        this.byNode = Comparator.comparing(node);
        this.changed = changed;
    }

    @Override
    public void restart() {
        for (ServiceKey service : List.copyOf(values.keySet())) {
            values.remove(service);
            changed.accept(service);
        }
    }

    @Override
    public void put(T report) {
        report.service().ifPresent(service -> {
            List<V> all = ofOtherNodes(service, report.value());
            all.add(share(report.value()));
            all.sort(byNode);
            set(service, all);
        });
    }

    @Override
    public void remove(T report) {
        report.service().ifPresent(service -> set(service, ofOtherNodes(service, report.value())));
    }

    private synchronized V share(V value) {
        return Objects.requireNonNullElse(
                shared.computeIfAbsent(value, WeakReference::new).get(), value);
    }

    private List<V> ofOtherNodes(ServiceKey service, V value) {
        List<V> others = new ArrayList<>(values.getOrDefault(service, List.of()));
        others.removeIf(one -> byNode.compare(one, value) == 0);
        return others;
    }

    private void set(ServiceKey service, List<V> all) {
        values.compute(service, (_, _) -> all.isEmpty() ? null : List.copyOf(all));
        changed.accept(service);
    }

    /** A view that goes on changing. */
    Map<ServiceKey, List<V>> all() {
        return values;
    }
}
