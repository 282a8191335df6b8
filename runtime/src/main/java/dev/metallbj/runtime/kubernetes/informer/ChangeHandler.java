package dev.metallbj.runtime.kubernetes.informer;

import dev.metallbj.runtime.kubernetes.ResourceVersions;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes an informer's events to a listener, and reports the first sync. An exception from the listener is logged, so
 * that it does not end the watch.
 */
record ChangeHandler<T extends HasMetadata>(
        TrimmedStore<T> store, ObjectCache<T> cache, Consumer<Change<T>> listener, Runnable onSynced)
        implements ResourceEventHandler<T> {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeHandler.class);

    @Override
    public void onAdd(T object) {
        notifyListener(Change.Kind.ADDED, object, Optional.empty());
    }

    @Override
    public void onUpdate(T before, T object) {
        notifyListener(Change.Kind.UPDATED, object, Optional.of(before));
    }

    @Override
    public void onDelete(T object, boolean missed) {
        notifyListener(Change.Kind.DELETED, object, Optional.empty());
    }

    @Override
    public void onBeforeList(@Nullable String lastResourceVersion) {
        cache.progress().listStarted();
    }

    /** fabric8 calls this after it has delivered all objects of a list. */
    @Override
    public void onList(String resourceVersion, boolean remainedEmpty) {
        if (cache.markSynced(ResourceVersions.number(resourceVersion))) {
            onSynced.run();
        }
    }

    private void notifyListener(Change.Kind kind, T object, Optional<T> before) {
        String key = store.getKey(object);
        cache.changed();
        try {
            listener.accept(new Change<>(kind, key, object, before));
        } catch (RuntimeException e) {
            LOG.atError().setCause(e).addKeyValue("object", key).log("failed to handle a watch event");
        }
        cache.progress().delivered(revision(object));
    }

    private static long revision(HasMetadata object) {
        // A BriefObject would copy all of its metadata.
        return object instanceof BriefObject brief
                ? brief.revision()
                : ResourceVersions.number(
                        Objects.requireNonNullElse(object.getMetadata().getResourceVersion(), ""));
    }
}
