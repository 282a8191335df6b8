package dev.metallbj.runtime.kubernetes.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The last known state of the selected objects. Thread-safe. Readers must not modify the objects. */
public final class ObjectCache<T extends HasMetadata> {

    private final TrimmedStore<T> store;
    private final AtomicLong changes = new AtomicLong();
    private final WatchProgress progress = new WatchProgress();
    private volatile boolean synced;

    ObjectCache(TrimmedStore<T> store) {
        this.store = store;
    }

    /** Returns the object with a key, which is {@code namespace/name}, or {@code name} for a cluster-scoped object. */
    public Optional<T> get(String key) {
        return Optional.ofNullable(store.get(key));
    }

    /** Calls {@code reader} with every object, in no particular order, without copying. */
    public void forEach(Consumer<? super T> reader) {
        store.values().forEach(reader);
    }

    /** Returns a new list of the objects, in no particular order. */
    public List<T> all() {
        List<T> objects = new ArrayList<>(size());
        forEach(objects::add);
        return objects;
    }

    /** Returns the number of objects. */
    public int size() {
        return store.size();
    }

    /** Returns a count that increases whenever an object is added, updated or deleted. */
    public long changes() {
        return changes.get();
    }

    void changed() {
        changes.incrementAndGet();
    }

    /** Returns whether the first list has been delivered to the listener. Once true, it stays true. */
    public boolean synced() {
        return synced;
    }

    /** Returns a live view of how far the listener has received the changes. */
    public WatchProgress progress() {
        return progress;
    }

    /** Records that a list has been delivered. Returns true the first time that it is called. */
    boolean markSynced(long revision) {
        progress.listEnded(revision);
        boolean first = !synced;
        synced = true;
        return first;
    }
}
