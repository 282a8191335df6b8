package dev.metallbj.speaker.report;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Who owns what a speaker says: its Pod, and the Node. When Kubernetes replaces the Pod, the Node keeps the addresses and the objects stay; they go with the Node.
 *
 * @param pod name of the speaker's Pod
 * @param podUid its uid; empty = not known, and then there are no owners
 * @param node name of the node
 * @param nodeUid its uid; empty = not known, and then it is no owner
 */
record Owners(String pod, String podUid, String node, String nodeUid) {
    /** {@code metadata.ownerReferences}. */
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

    /** For what is true only while this speaker runs. */
    Owners podAlone() {
        return new Owners(pod, podUid, node, "");
    }

    /** The uids of an object's owners, in their order. */
    static String uids(ObjectMeta metadata) {
        List<OwnerReference> references = Objects.requireNonNullElse(metadata.getOwnerReferences(), List.of());
        return references.stream()
                .map(one -> Objects.requireNonNullElse(one.getUid(), ""))
                .collect(Collectors.joining(" "));
    }

    /** What {@link StatusObject#owners} says when they are right; empty when they are not known. */
    String uids() {
        return podUid.isEmpty() || nodeUid.isEmpty() ? podUid : podUid + " " + nodeUid;
    }
}
