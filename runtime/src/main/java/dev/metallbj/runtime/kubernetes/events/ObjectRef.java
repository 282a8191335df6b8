package dev.metallbj.runtime.kubernetes.events;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Objects;

/**
 * Identifies the object that an Event is about. Unknown fields are empty.
 *
 * @param namespace the namespace of the object and its Event; if it is empty, the Event goes to {@code default}
 */
public record ObjectRef(
        String apiVersion, String kind, String namespace, String name, String uid, String resourceVersion) {

    /** Returns a reference to an object's current version. */
    public static ObjectRef of(HasMetadata object) {
        return new ObjectRef(
                text(object.getApiVersion()),
                text(object.getKind()),
                text(object.getMetadata().getNamespace()),
                text(object.getMetadata().getName()),
                text(object.getMetadata().getUid()),
                text(object.getMetadata().getResourceVersion()));
    }

    /** Returns a reference to a Service. */
    public static ObjectRef service(String namespace, String name, String uid, String resourceVersion) {
        return new ObjectRef("v1", "Service", namespace, name, uid, resourceVersion);
    }

    /**
     * Returns a reference to a Node. Like the kubelet, it uses the name as the UID, which {@code kubectl describe node}
     * expects.
     */
    public static ObjectRef node(String name) {
        return new ObjectRef("v1", "Node", "", name, name, "");
    }

    /** Returns the object's UID, or its name if the UID is unknown. */
    String key() {
        return uid.isEmpty() ? namespace + "/" + name : uid;
    }

    private static String text(String value) {
        return Objects.requireNonNullElse(value, "");
    }
}
