package dev.metallbj.controller.webhook.admission;

import dev.metallbj.controller.webhook.admission.AdmissionRequest.Item;
import dev.metallbj.crd.MetallbResource;

/** Handles the namespace of an object under review. Pure. */
final class Namespaces {
    private Namespaces() {}

    /** Copies the namespace and the item's name and labels to the resource. */
    static void describe(MetallbResource resource, String namespace, Item<?> item) {
        resource.getMetadata().setNamespace(namespace);
        resource.getMetadata().setName(item.name());
        resource.getMetadata().setLabels(item.labels());
    }

    /**
     * Returns the denial message for an object outside the controller's namespace.
     *
     * @param object the object's kind and name
     * @param expected the controller's namespace
     */
    static String denialMessage(String object, String namespace, String expected) {
        return object
                + ": metadata.namespace \""
                + namespace
                + "\" is not the controller's namespace, so the object would have no effect; create it in"
                + " the namespace \""
                + expected
                + "\"";
    }
}
