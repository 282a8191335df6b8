package dev.metallbj.controller.bootstrap.values;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A pool or advertisement in the cluster, and the tools that manage it. Pure.
 *
 * @param json the complete object, including its managed fields
 * @param isManaged whether the controller has created or adopted it. The label alone proves nothing, because a copy has
 *     it too, but the API server gives all fields of a new object to its creator.
 * @param isInManifest whether another tool has applied a manifest of it
 */
record StoredObject(ObjectContent content, String json, boolean isManaged, boolean isInManifest) {

    /** The fields that mark an object of a tool that does not use server-side apply: kubectl, Helm 3 and Argo CD. */
    private static final List<String> MANIFEST_FIELDS = List.of(
            "/f:annotations/f:kubectl.kubernetes.io~1last-applied-configuration",
            "/f:annotations/f:meta.helm.sh~1release-name",
            "/f:annotations/f:argocd.argoproj.io~1tracking-id",
            "/f:labels/f:app.kubernetes.io~1instance");

    /** Reads an item of a list response. */
    static StoredObject of(ObjectKind kind, JsonNode object) {
        JsonNode metadata = object.path("metadata");
        boolean isAppliedFromValues = false;
        boolean isInManifest = false;
        for (JsonNode entry : metadata.path("managedFields")) {
            if (entry.path("manager").asText().equals(ObjectsApi.FIELD_MANAGER)) {
                isAppliedFromValues = true;
            } else if (!entry.has("subresource")) {
                JsonNode owned = entry.at("/fieldsV1/f:metadata");
                isInManifest |= entry.path("operation").asText().equals("Apply")
                        || MANIFEST_FIELDS.stream()
                                .anyMatch(field -> owned.at(field).isObject());
            }
        }
        ValuesObjectName name = new ValuesObjectName(kind, metadata.path("name").asText());
        ObjectContent content = ObjectContent.of(name, metadata, object.path("spec"));
        boolean isLabelled = "true".equals(content.labels().get(ValuesDocument.LABEL));
        return new StoredObject(content, object.toString(), isLabelled && isAppliedFromValues, isInManifest);
    }

    ValuesObjectName name() {
        return content.name();
    }
}
