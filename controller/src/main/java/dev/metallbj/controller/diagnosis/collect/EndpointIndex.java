package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.snapshot.EndpointInfo;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps a summary of each EndpointSlice, by Service. One writer; any thread reads. */
final class EndpointIndex implements ResourceFeed.Sink<SlimEndpointSlice> {
    private record Slice(String name, EndpointInfo info) {}

    private final Runnable changed;

    /** Many Services have their endpoints on the same nodes, so equal summaries are interned. */
    private final Map<EndpointInfo, WeakReference<EndpointInfo>> interned = new WeakHashMap<>();

    private Map<ServiceKey, List<Slice>> written = new ConcurrentHashMap<>();

    /** Readers keep the previous list until a new one is complete, so that no Service seems to lose its endpoints. */
    private volatile Optional<Map<ServiceKey, List<Slice>>> published = Optional.empty();

    /** @param changed is called after a list, and after each change of a summary */
    EndpointIndex(Runnable changed) {
        this.changed = changed;
    }

    @Override
    public synchronized void beginRelist() {
        written = new ConcurrentHashMap<>();
    }

    @Override
    public synchronized void endRelist() {
        published = Optional.of(written);
        changed.run();
    }

    @Override
    public synchronized void put(SlimEndpointSlice slice) {
        EndpointInfo info = slice.info();
        EndpointInfo shared = interned.computeIfAbsent(info, WeakReference::new).get();
        replace(slice, List.of(new Slice(slice.name(), Objects.requireNonNullElse(shared, info))));
    }

    @Override
    public synchronized void remove(SlimEndpointSlice slice) {
        replace(slice, List.of());
    }

    private void replace(SlimEndpointSlice slice, List<Slice> replacement) {
        slice.service().ifPresent(service -> {
            List<Slice> before = written.getOrDefault(service, List.of());
            if (!replacement.isEmpty() && before.containsAll(replacement)) {
                return; // A Pod was replaced on the same node.
            }
            List<Slice> after = new ArrayList<>(before);
            after.removeIf(other -> other.name.equals(slice.name()));
            after.addAll(replacement);
            written.compute(service, (_, _) -> after.isEmpty() ? null : List.copyOf(after));
            changed.run();
        });
    }

    boolean isLoaded() {
        return published.isPresent();
    }

    /** Returns the summary of all of a Service's slices, or empty until the first list is complete. */
    Optional<EndpointInfo> get(ServiceKey service) {
        return published.map(slices -> EndpointInfo.sum(slices.getOrDefault(service, List.of()).stream()
                .map(Slice::info)
                .toList()));
    }
}
