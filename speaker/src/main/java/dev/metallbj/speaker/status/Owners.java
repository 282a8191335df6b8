package dev.metallbj.speaker.status;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * The owners of a status object: the speaker's Pod and the Node. With the Node as an owner, the object outlives a
 * replaced Pod, as the announcement does.
 *
 * @param podUid empty if unknown, in which case there are no owners
 * @param nodeUid empty if unknown, in which case the Node is not an owner
 */
record Owners(String pod, String podUid, String node, String nodeUid) {
    /** Returns {@code metadata.ownerReferences}. */
    List<Map<String, String>> references() {
        List<Map<String, String>> references = new ArrayList<>(2);
        if (!podUid.isEmpty()) {
            references.add(Map.of("apiVersion", "v1", "kind", "Pod", "name", pod, "uid", podUid));
            if (!nodeUid.isEmpty()) {
                references.add(Map.of("apiVersion", "v1", "kind", "Node", "name", node, "uid", nodeUid));
            }
        }
        return references;
    }

    /** Returns the owners for an object that is valid only while this speaker runs. */
    Owners podOnly() {
        return new Owners(pod, podUid, node, "");
    }

    /** Returns the UIDs of an object's owners, in order. */
    static String uids(ObjectMeta metadata) {
        List<OwnerReference> references = Objects.requireNonNullElse(metadata.getOwnerReferences(), List.of());
        return references.stream()
                .map(one -> Objects.requireNonNullElse(one.getUid(), ""))
                .collect(Collectors.joining(" "));
    }

    /** Returns the UIDs in the format of {@link #uids(ObjectMeta)}, or an empty string if they are unknown. */
    String uids() {
        return podUid.isEmpty() || nodeUid.isEmpty() ? podUid : podUid + " " + nodeUid;
    }
}
