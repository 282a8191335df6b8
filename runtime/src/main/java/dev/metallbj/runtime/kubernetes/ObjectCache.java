package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The objects of one selection as last seen. Read by any thread; never to be changed by a reader. */
public final class ObjectCache<T extends HasMetadata> {

    private final TrimmedStore<T> store;
    private final AtomicLong changes = new AtomicLong();
    private volatile boolean synced;

    ObjectCache(TrimmedStore<T> store) {
        this.store = store;
    }

    /** The object with this key: {@code namespace/name}, or {@code name} of a cluster-wide object. */
    public Optional<T> get(String key) {
        return Optional.ofNullable(store.get(key));
    }

    /** Calls {@code reader} with every object, in no particular order, without copying. */
    public void forEach(Consumer<? super T> reader) {
        store.values().forEach(reader);
    }

    /** A copy, in no particular order. */
    public List<T> all() {
        List<T> objects = new ArrayList<>(size());
        forEach(objects::add);
        return objects;
    }

    /** How many objects there are. */
    public int size() {
        return store.size();
    }

    /** How often an object has come, changed or gone: the same as long as nothing did. */
    public long changes() {
        return changes.get();
    }

    void changed() {
        changes.incrementAndGet();
    }

    /** Whether everything has been read once and every listener was told of it. Never becomes false again. */
    public boolean synced() {
        return synced;
    }

    /** Returns whether it was not synced before. */
    boolean markSynced() {
        boolean first = !synced;
        synced = true;
        return first;
    }
}
