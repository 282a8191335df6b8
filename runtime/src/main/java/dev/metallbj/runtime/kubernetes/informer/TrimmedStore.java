package dev.metallbj.runtime.kubernetes.informer;

import dev.metallbj.runtime.kubernetes.model.BriefObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An informer store that drops unused metadata: managed fields, owner references and the last-applied annotation. A
 * {@link BriefObject} also reuses the equal strings of its previous version. The store works with JOSDK's {@code
 * withItemStore} too. Thread-safe.
 */
public final class TrimmedStore<T extends HasMetadata> implements ItemStore<T> {

    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private final ConcurrentHashMap<String, T> objects = new ConcurrentHashMap<>();
    private final Consumer<? super T> trim;

    /** Creates a store that trims only the metadata. */
    public TrimmedStore() {
        this(object -> {});
    }

    /** @param trim removes further unused parts of an object before it is stored */
    public TrimmedStore(Consumer<? super T> trim) {
        this.trim = trim;
    }

    @Override
    public String getKey(T object) {
        return object instanceof BriefObject brief ? brief.key() : Cache.metaNamespaceKeyFunc(object);
    }

    @Override
    public @Nullable T put(String key, T object) {
        trim.accept(object);
        if (object instanceof BriefObject brief) {
            if (objects.get(key) instanceof BriefObject before) {
                brief.adopt(before);
            }
        } else {
            trim(object.getMetadata());
        }
        return objects.put(key, object);
    }

    @Override
    public @Nullable T remove(String key) {
        return objects.remove(key);
    }

    @Override
    public Stream<String> keySet() {
        return objects.keySet().stream();
    }

    @Override
    public Stream<T> values() {
        return objects.values().stream();
    }

    @Override
    public int size() {
        return objects.size();
    }

    @Override
    public @Nullable T get(String key) {
        return objects.get(key);
    }

    // fabric8 accepts null for these lists, but its model has no nullness annotations.
    @SuppressWarnings("NullAway")
    private static void trim(ObjectMeta metadata) {
        metadata.setManagedFields(null);
        metadata.setOwnerReferences(null);
        Map<String, String> annotations = metadata.getAnnotations();
        if (annotations != null && annotations.containsKey(LAST_APPLIED)) {
            Map<String, String> rest = new HashMap<>(annotations);
            rest.remove(LAST_APPLIED);
            metadata.setAnnotations(Map.copyOf(rest));
        }
    }
}
