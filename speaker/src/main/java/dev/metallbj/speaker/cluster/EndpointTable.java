package dev.metallbj.speaker.cluster;

import dev.metallbj.election.Endpoints;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Aggregates the EndpointSlices of each Service. Written by the client's callback thread, and read by any thread. */
final class EndpointTable {
    // The lists are immutable and replaced as a whole. Most have a single slice, which is shared with the cache.
    private final Map<String, List<EndpointSlice>> byService = new ConcurrentHashMap<>();
    private final Consumer<String> onChange;

    /** @param onChange receives the namespace/name of a Service whose endpoints may have changed */
    EndpointTable(Consumer<String> onChange) {
        this.onChange = onChange;
    }

    /** Returns the endpoints of all slices of the Service with this namespace/name. */
    Endpoints of(String service) {
        List<EndpointSlice> slices = byService.getOrDefault(service, List.of());
        if (slices.size() == 1) {
            EndpointSlice only = slices.getFirst();
            return only.anyServing() ? new Endpoints(true, only.servingNodes(), only.readyNodes()) : Endpoints.NONE;
        }
        boolean anyServing = false;
        Set<String> nodes = new HashSet<>();
        Set<String> ready = new HashSet<>();
        for (EndpointSlice slice : slices) {
            anyServing |= slice.anyServing();
            nodes.addAll(slice.servingNodes());
            ready.addAll(slice.readyNodes());
        }
        return anyServing ? new Endpoints(true, nodes, ready) : Endpoints.NONE;
    }

    void accept(Change<EndpointSlice> change) {
        EndpointSlice slice = change.object();
        boolean gone = change.kind() == Change.Kind.DELETED;
        change.before()
                .filter(before -> !before.service().equals(slice.service()))
                .ifPresent(this::remove);
        if (gone) {
            remove(slice);
        } else if (!slice.service().isEmpty()) {
            put(slice);
        }
    }

    private void put(EndpointSlice slice) {
        List<EndpointSlice> slices = new ArrayList<>(byService.getOrDefault(slice.service(), List.of()));
        boolean changed = true;
        for (EndpointSlice before : slices) {
            if (before.key().equals(slice.key())) {
                changed = before.anyServing() != slice.anyServing()
                        || !before.servingNodes().equals(slice.servingNodes())
                        || !before.readyNodes().equals(slice.readyNodes());
            }
        }
        slices.removeIf(before -> before.key().equals(slice.key()));
        slices.add(slice);
        byService.put(slice.service(), List.copyOf(slices));
        if (changed) {
            onChange.accept(slice.service());
        }
    }

    private void remove(EndpointSlice slice) {
        List<EndpointSlice> slices = new ArrayList<>(byService.getOrDefault(slice.service(), List.of()));
        if (!slices.removeIf(before -> before.key().equals(slice.key()))) {
            return;
        }
        if (slices.isEmpty()) {
            byService.remove(slice.service());
        } else {
            byService.put(slice.service(), List.copyOf(slices));
        }
        onChange.accept(slice.service());
    }
}
