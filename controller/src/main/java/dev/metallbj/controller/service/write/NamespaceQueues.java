package dev.metallbj.controller.service.write;

import dev.metallbj.controller.allocator.ServiceKey;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;

/** Queues changes in order within each namespace, and serves the namespaces round-robin. Not thread-safe. */
final class NamespaceQueues {
    private final SequencedMap<String, SequencedMap<ServiceKey, StatusChange>> queues = new LinkedHashMap<>();

    void add(StatusChange change) {
        queues.computeIfAbsent(change.service().namespace(), _ -> new LinkedHashMap<>())
                .put(change.service(), change);
    }

    boolean contains(ServiceKey service) {
        SequencedMap<ServiceKey, StatusChange> queue = queues.get(service.namespace());
        return queue != null && queue.containsKey(service);
    }

    Optional<StatusChange> remove(ServiceKey service) {
        Optional<StatusChange> removed =
                Optional.ofNullable(queues.get(service.namespace())).map(queue -> queue.remove(service));
        queues.computeIfPresent(service.namespace(), (_, queue) -> queue.isEmpty() ? null : queue);
        return removed;
    }

    /** Removes the oldest change of the next namespace that may send one. */
    Optional<StatusChange> poll(Predicate<String> maySend) {
        return queues.entrySet().stream()
                .filter(queue -> maySend.test(queue.getKey()))
                .findFirst()
                .flatMap(queue -> {
                    queues.putLast(queue.getKey(), queue.getValue());
                    return remove(queue.getValue().sequencedKeySet().getFirst());
                });
    }

    void clear() {
        queues.clear();
    }
}
