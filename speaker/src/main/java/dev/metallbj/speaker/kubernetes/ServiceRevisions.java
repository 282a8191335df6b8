package dev.metallbj.speaker.kubernetes;

import dev.metallbj.config.HomeNode;
import dev.metallbj.runtime.kubernetes.Change;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Revisions;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * Tracks the newest resourceVersions that were read. Written by the client's callback thread, and read by any thread.
 */
final class ServiceRevisions {
    private volatile Revisions read = Revisions.NONE;

    private volatile long newest;

    /** Returns the highest resourceVersion of all objects that were passed to this class. */
    long newest() {
        return newest;
    }

    /** Records a change of a Node or an EndpointSlice. */
    void observe(Change<? extends HasMetadata> change) {
        observe(
                revision(change.object()),
                change.before().map(ServiceRevisions::revision).orElse(0L));
    }

    // An object whose resourceVersion goes backwards shows that etcd was restored.
    private synchronized void observe(long revision, long previous) {
        newest = revision < previous ? revision : Math.max(newest, revision);
    }

    private static long revision(HasMetadata object) {
        String version = object.getMetadata().getResourceVersion();
        try {
            return version == null ? 0 : Long.parseLong(version);
        } catch (NumberFormatException e) {
            return 0; // The API does not guarantee a numeric resourceVersion.
        }
    }

    Revisions read() {
        return read;
    }

    /** Records a change of a Service. */
    void accept(Change<Service> change) {
        Service service = change.object();
        long revision = service.revision();
        observe(revision, change.before().map(Service::revision).orElse(0L));
        if (change.kind() == Change.Kind.DELETED) {
            return; // A deleted object is reported in its last state.
        }
        // After etcd is restored, resourceVersions continue from a lower value.
        boolean isRestored =
                change.before().filter(before -> revision < before.revision()).isPresent();
        Revisions last = isRestored ? Revisions.NONE : read;
        read = new Revisions(
                Math.max(last.services(), revision),
                Math.max(last.homes(), service.home().map(HomeNode::revision).orElse(0L)));
    }
}
