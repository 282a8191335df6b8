package dev.metallbj.controller.bootstrap.values;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and writes the objects from the chart values. Each method sends one request on the calling thread, and throws
 * {@link KubernetesClientException} if it is rejected or fails.
 *
 * <p>Objects are written with server-side apply. Field validation is strict, because a misspelt field would otherwise
 * be dropped silently.
 */
final class ObjectsApi {

    /** The owner of the fields that the values set. */
    static final String FIELD_MANAGER = "metallb-values";

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final Map<ObjectKind, ResourceDefinitionContext> KINDS = kinds();

    private final String namespace;

    ObjectsApi(String namespace) {
        this.namespace = namespace;
    }

    private static Map<ObjectKind, ResourceDefinitionContext> kinds() {
        Map<ObjectKind, ResourceDefinitionContext> kinds = new EnumMap<>(ObjectKind.class);
        for (ObjectKind kind : ObjectKind.values()) {
            kinds.put(
                    kind,
                    new ResourceDefinitionContext.Builder()
                            .withGroup("metallb.io")
                            .withVersion("v1beta1")
                            .withKind(kind.text())
                            .withPlural(kind.plural())
                            .withNamespaced(true)
                            .build());
        }
        return kinds;
    }

    /** Lists all objects of one kind. It reads the raw response, because the client's models drop managed fields. */
    List<StoredObject> list(KubernetesClient client, ObjectKind kind) {
        return parse(client.raw(path(kind), "GET", null))
                .path("items")
                .valueStream()
                .map(object -> StoredObject.of(kind, object))
                .toList();
    }

    /** Applies an object in a dry run. Returns the object with the resulting metadata and exactly the desired spec. */
    ObjectContent dryRun(KubernetesClient client, DesiredObject desired) {
        PatchContext dryRun = applyOptions(true).withDryRun(List.of("All")).build();
        JsonNode result = toJson(client, resource(client, desired.name()).patch(dryRun, desired.json()));
        return ObjectContent.of(
                desired.name(), result.path("metadata"), parse(desired.json()).path("spec"));
    }

    /** Returns the content of a desired object that matches its CRD's schema. Sends no request. */
    static ObjectContent contentOf(DesiredObject desired) {
        return contentOf(desired.name(), parse(desired.json()));
    }

    /**
     * Applies an object and returns the result, which still has the fields that other managers have added.
     *
     * @param force whether to overwrite the values of other managers, instead of failing with a conflict
     */
    ObjectContent apply(KubernetesClient client, DesiredObject desired, boolean force) {
        var result = resource(client, desired.name()).patch(applyOptions(force).build(), desired.json());
        return contentOf(desired.name(), toJson(client, result));
    }

    /** Replaces the whole spec, which removes the fields that other managers have added. */
    void replaceSpec(KubernetesClient client, DesiredObject desired) {
        replace(client, desired.name(), desired.json(), List.of("/spec"));
    }

    /** Sets the spec and the labels back to those of an earlier version. */
    void revert(KubernetesClient client, StoredObject earlier) {
        replace(client, earlier.name(), earlier.json(), List.of("/spec", "/metadata/labels"));
    }

    private void replace(KubernetesClient client, ValuesObjectName name, String json, List<String> fields) {
        JsonNode source = parse(json);
        ArrayNode patch = MAPPER.createArrayNode();
        for (String field : fields) {
            JsonNode value = source.at(field).isContainerNode() ? source.at(field) : MAPPER.createObjectNode();
            patch.addObject().put("op", "add").put("path", field).set("value", value);
        }
        resource(client, name).patch(options(PatchType.JSON).build(), patch.toString());
    }

    /** Removes the label and the field manager of the values, unless the object has changed since it was listed. */
    void release(KubernetesClient client, StoredObject object) {
        JsonNode listed = parse(object.json()).path("metadata");
        ObjectNode patch = MAPPER.createObjectNode();
        ObjectNode metadata = patch.putObject("metadata");
        metadata.set("resourceVersion", listed.path("resourceVersion"));
        metadata.putObject("labels").putNull(ValuesDocument.LABEL);
        // Otherwise, a later server-side apply of the manifest would conflict with the values.
        metadata.putArray("managedFields")
                .addAll(listed.path("managedFields")
                        .valueStream()
                        .filter(entry -> !entry.path("manager").asText().equals(FIELD_MANAGER))
                        .toList());
        resource(client, object.name()).patch(options(PatchType.JSON_MERGE).build(), patch.toString());
    }

    /** Deletes an object, unless it has changed since it was listed: a manifest may have been applied to it. */
    void deleteIfUnchanged(KubernetesClient client, StoredObject object) {
        ObjectNode options = MAPPER.createObjectNode().put("apiVersion", "v1").put("kind", "DeleteOptions");
        options.putObject("preconditions")
                .set("resourceVersion", parse(object.json()).at("/metadata/resourceVersion"));
        client.raw(path(object.name().kind()) + "/" + object.name().name(), "DELETE", options.toString());
    }

    void delete(KubernetesClient client, ValuesObjectName name) {
        resource(client, name).delete();
    }

    /** Creates a deleted object again. The values then own all its fields. */
    void recreate(KubernetesClient client, StoredObject deleted) {
        JsonNode object = parse(deleted.json());
        object.withObjectProperty("metadata").remove(List.of("uid", "resourceVersion"));
        client.raw(path(deleted.name().kind()) + "?fieldManager=" + FIELD_MANAGER, "POST", object.toString());
    }

    /** Gives a recreated object its previous field managers, which show whether a manifest defines it. */
    void restoreManagers(KubernetesClient client, StoredObject deleted) {
        replace(client, deleted.name(), deleted.json(), List.of("/metadata/managedFields"));
    }

    private static PatchContext.Builder options(PatchType type) {
        return new PatchContext.Builder().withPatchType(type).withFieldManager(FIELD_MANAGER);
    }

    private static PatchContext.Builder applyOptions(boolean force) {
        return options(PatchType.SERVER_SIDE_APPLY)
                .withFieldValidation("Strict")
                .withForce(force);
    }

    /** Addresses an object through a stub. With only a name, the client would send a get, which the role denies. */
    private Resource<GenericKubernetesResource> resource(KubernetesClient client, ValuesObjectName name) {
        GenericKubernetesResource stub = new GenericKubernetesResource();
        stub.setApiVersion(ObjectKind.API_VERSION);
        stub.setKind(name.kind().text());
        stub.setMetadata(new ObjectMeta());
        stub.getMetadata().setName(name.name());
        return client.genericKubernetesResources(KINDS.get(name.kind()))
                .inNamespace(namespace)
                .resource(stub);
    }

    private String path(ObjectKind kind) {
        return "/apis/" + ObjectKind.API_VERSION + "/namespaces/" + namespace + "/" + kind.plural();
    }

    private static ObjectContent contentOf(ValuesObjectName name, JsonNode object) {
        return ObjectContent.of(name, object.path("metadata"), object.path("spec"));
    }

    private static JsonNode toJson(KubernetesClient client, GenericKubernetesResource object) {
        return parse(client.getKubernetesSerialization().asJson(object));
    }

    private static JsonNode parse(String json) {
        try {
            return MAPPER.readTree(json);
        } catch (JsonProcessingException e) {
            throw new KubernetesClientException("the API server's response is not valid JSON", e);
        }
    }
}
