package dev.metallbj.runtime.kubernetes.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * Selects the objects of a cache.
 *
 * @param type their class, which should be a slim model if there are many objects
 * @param namespace the namespace, or empty for all namespaces and for cluster-scoped objects
 * @param labels a label selector such as {@code app.kubernetes.io/component=speaker}, or empty
 * @param fields a field selector such as {@code source=metallb-speaker}, or empty
 * @param name the name of a single object, so that a role can be limited to it, or empty
 */
public record Selection<T extends HasMetadata>(
        Class<T> type, String namespace, String labels, String fields, String name) {

    /** Selects all objects of a type in the cluster. */
    public static <T extends HasMetadata> Selection<T> everywhere(Class<T> type) {
        return new Selection<>(type, "", "", "", "");
    }

    /** Selects all objects of a type in one namespace. */
    public static <T extends HasMetadata> Selection<T> in(String namespace, Class<T> type) {
        return new Selection<>(type, namespace, "", "", "");
    }

    /** Selects one object. The namespace is empty for a cluster-scoped object. */
    public static <T extends HasMetadata> Selection<T> one(String namespace, String name, Class<T> type) {
        return new Selection<>(type, namespace, "", "", name);
    }

    /** Returns a copy with a label selector. */
    public Selection<T> with(String labelSelector) {
        return new Selection<>(type, namespace, labelSelector, fields, name);
    }

    /** Returns a copy with a field selector. The API server must support selecting by that field. */
    public Selection<T> where(String field, String value) {
        return new Selection<>(type, namespace, labels, field + "=" + value, name);
    }
}
