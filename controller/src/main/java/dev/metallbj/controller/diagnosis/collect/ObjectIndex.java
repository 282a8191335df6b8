package dev.metallbj.controller.diagnosis.collect;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Keeps one value per object, for kinds that have few objects. Any thread. */
final class ObjectIndex<T extends HasMetadata, V> implements ResourceFeed.Sink<T> {
    private final Map<String, V> values = new ConcurrentHashMap<>();
    private final Function<T, V> extractor;

    ObjectIndex(Function<T, V> extractor) {
        this.extractor = extractor;
    }

    @Override
    public void beginRelist() {
        values.clear();
    }

    @Override
    public void put(T object) {
        values.put(object.getMetadata().getName(), extractor.apply(object));
    }

    @Override
    public void remove(T object) {
        values.remove(object.getMetadata().getName());
    }

    /** Returns a live view, by object name. */
    Map<String, V> all() {
        return values;
    }
}
