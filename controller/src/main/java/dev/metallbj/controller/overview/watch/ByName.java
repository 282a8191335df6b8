package dev.metallbj.controller.overview.watch;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** What is kept of each object of a kind that has few, by the object's name. Any thread. */
final class ByName<T extends HasMetadata, V> implements Feed.Sink<T> {
    private final Map<String, V> values = new ConcurrentHashMap<>();
    private final Function<T, V> kept;

    ByName(Function<T, V> kept) {
        this.kept = kept;
    }

    @Override
    public void restart() {
        values.clear();
    }

    @Override
    public void put(T object) {
        values.put(object.getMetadata().getName(), kept.apply(object));
    }

    @Override
    public void remove(T object) {
        values.remove(object.getMetadata().getName());
    }

    /** A view that goes on changing. */
    Map<String, V> all() {
        return values;
    }
}
