package dev.metallbj.controller.bootstrap.values;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Lists, applies and deletes the objects from the chart values. Each method sends one request on the calling thread.
 *
 * <p>Objects are written with a forced server-side apply, so the values take over an object that a user created
 * manually. Field validation is strict, because a misspelt field would otherwise be dropped silently.
 */
final class ObjectsApi {

    /** The owner of the fields that the values set. */
    static final String FIELD_MANAGER = "metallb-values";

    private static final PatchContext APPLY = new PatchContext.Builder()
            .withPatchType(PatchType.SERVER_SIDE_APPLY)
            .withFieldManager(FIELD_MANAGER)
            .withFieldValidation("Strict")
            .withForce(true)
            .build();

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

    /**
     * Lists the objects of one kind that have the label {@link ValuesDocument#LABEL}.
     *
     * @throws KubernetesClientException with code 404 if the CRD is not served yet
     */
    Set<ValuesObjectName> labelled(KubernetesClient client, ObjectKind kind) {
        Set<ValuesObjectName> names = new HashSet<>();
        client.genericKubernetesResources(KINDS.get(kind))
                .inNamespace(namespace)
                .withLabel(ValuesDocument.LABEL, "true")
                .list()
                .getItems()
                .forEach(object -> names.add(
                        new ValuesObjectName(kind, object.getMetadata().getName())));
        return names;
    }

    /** Applies an object. Throws {@link KubernetesClientException} if it is rejected or the request fails. */
    GenericKubernetesResource apply(KubernetesClient client, DesiredObject desired) {
        GenericKubernetesResource object =
                client.getKubernetesSerialization().unmarshal(desired.json(), GenericKubernetesResource.class);
        return client.genericKubernetesResources(KINDS.get(desired.name().kind()))
                .inNamespace(namespace)
                .resource(object)
                .patch(APPLY);
    }

    /** Deletes an object and returns whether it existed. */
    boolean delete(KubernetesClient client, ValuesObjectName name) {
        return !client.genericKubernetesResources(KINDS.get(name.kind()))
                .inNamespace(namespace)
                .withName(name.name())
                .delete()
                .isEmpty();
    }
}
