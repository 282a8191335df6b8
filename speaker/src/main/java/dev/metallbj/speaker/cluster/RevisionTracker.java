package dev.metallbj.speaker.cluster;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.ResourceVersions;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.BriefObject;
import dev.metallbj.runtime.kubernetes.model.Service;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;

/**
 * Tracks the newest resourceVersions that were read. Written by the client's callback thread, and read by any thread.
 */
final class RevisionTracker {
    private volatile long newestHome;

    private volatile long newest;

    /** Returns the highest resourceVersion of all objects that were passed to this class. */
    long newest() {
        return newest;
    }

    /** Records the resourceVersion of a changed object. */
    void observe(Change<? extends HasMetadata> change) {
        observe(
                revision(change.object()),
                change.before().map(RevisionTracker::revision).orElse(0L));
    }

    // An object whose resourceVersion goes backwards shows that etcd was restored.
    private synchronized void observe(long revision, long previous) {
        newest = revision < previous ? revision : Math.max(newest, revision);
    }

    private static long revision(HasMetadata object) {
        // A BriefObject would copy all of its metadata.
        return object instanceof BriefObject brief
                ? brief.revision()
                : ResourceVersions.number(
                        Objects.requireNonNullElse(object.getMetadata().getResourceVersion(), ""));
    }

    /** Returns the resourceVersion of the newest home node decision. */
    long newestHome() {
        return newestHome;
    }

    /** Records a change of a Service. */
    void accept(Change<Service> change) {
        Service service = change.object();
        long revision = service.revision();
        observe(change);
        if (change.kind() == Change.Kind.DELETED) {
            return; // A deleted object is reported in its last state.
        }
        // After etcd is restored, resourceVersions continue from a lower value.
        boolean isRestored =
                change.before().filter(before -> revision < before.revision()).isPresent();
        newestHome = Math.max(
                isRestored ? 0 : newestHome,
                service.home().map(HomeNode::revision).orElse(0L));
    }
}
