package dev.metallbj.runtime.kubernetes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Objects;

/** Distinguishes changes to an object's spec from status updates, which need no new decision. Thread-safe. */
public final class Specs {

    private Specs() {}

    /**
     * Returns whether both versions are of the same object, with the same spec and labels.
     *
     * <p>The generation identifies the spec. Objects without one, such as Namespaces, have no spec that we read. After
     * an etcd restore, generations can repeat, so a resourceVersion that goes backwards counts as a change.
     */
    public static boolean areSame(ObjectMeta before, ObjectMeta after) {
        return !ResourceVersions.isNewer(before.getResourceVersion(), after.getResourceVersion())
                && Objects.equals(before.getUid(), after.getUid())
                && Objects.equals(before.getGeneration(), after.getGeneration())
                && Objects.equals(before.getLabels(), after.getLabels());
    }
}
