package dev.metallbj.runtime.kubernetes.informer;

import java.util.Optional;

/**
 * A change to one object in a cache.
 *
 * @param key {@code namespace/name}, or {@code name} for a cluster-scoped object
 * @param object the new state, or the last known state of a deleted object
 * @param before the previous state of an updated object
 */
public record Change<T>(Kind kind, String key, T object, Optional<T> before) {

    /** Creates a change for an added or deleted object. */
    public Change(Kind kind, String key, T object) {
        this(kind, key, object, Optional.empty());
    }

    /** What happened to the object. */
    public enum Kind {
        ADDED,
        UPDATED,
        DELETED
    }
}
