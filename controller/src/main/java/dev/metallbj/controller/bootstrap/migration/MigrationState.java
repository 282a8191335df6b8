package dev.metallbj.controller.bootstrap.migration;

import com.fasterxml.jackson.databind.JsonNode;
import dev.metallbj.runtime.kubernetes.model.Container;
import dev.metallbj.runtime.kubernetes.model.Pod;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;

/**
 * What is left of MetalLB in the controller's namespace.
 *
 * @param permissions those of the controller's service account. The speaker's are granted and removed with them.
 */
public record MigrationState(List<RemainingPod> pods, Permissions permissions, List<LeftoverPool> pools) {
    /** The state of an installation that has nothing left of MetalLB. */
    public static final MigrationState COMPLETE = new MigrationState(List.of(), Permissions.OWN, List.of());

    /**
     * MetalLB's Pods have either the labels of its chart or those of its manifests. This project's have both, so the
     * API server leaves them out.
     */
    private static final List<String> LABEL_SELECTORS = List.of(
            "app.kubernetes.io/component in (controller,speaker),!component",
            "component in (controller,speaker),!app.kubernetes.io/component");

    /** The extent of a service account's RBAC permissions. */
    public enum Permissions {
        /** Only what this project needs. */
        OWN,
        /** Also what MetalLB needs. */
        OF_METALLB,
        /** More than either needs, such as an administrator's. */
        UNRESTRICTED
    }

    /**
     * A Pod that runs MetalLB.
     *
     * @param owners the name of its DaemonSet or ReplicaSet, if it has one
     */
    public record RemainingPod(String name, List<String> owners) {}

    /**
     * Reads the state from the API server.
     *
     * @param lbClass the class of the Services that the controller handles
     * @throws KubernetesClientException if a request fails
     */
    public static MigrationState read(KubernetesClient client, String namespace, String lbClass) {
        return new MigrationState(
                pods(client, namespace), permissions(client, namespace), LeftoverPool.find(client, namespace, lbClass));
    }

    private static List<RemainingPod> pods(KubernetesClient client, String namespace) {
        return LABEL_SELECTORS.stream()
                .flatMap(
                        labels -> client
                                .resources(Pod.class)
                                .inNamespace(namespace)
                                .withLabelSelector(labels)
                                .list()
                                .getItems()
                                .stream())
                .filter(pod -> !pod.hasEnded())
                .filter(pod -> pod.getSpec().containers().stream().anyMatch(Container::runsMetalLb))
                .map(pod -> new RemainingPod(
                        pod.getMetadata().getName(),
                        pod.getMetadata().getOwnerReferences().stream()
                                .map(OwnerReference::getName)
                                .toList()))
                .toList();
    }

    /** The controller of every MetalLB release may update Secrets, and that of neither project may update Pods. */
    private static Permissions permissions(KubernetesClient client, String namespace) {
        if (!mayUpdate(client, namespace, "secrets")) {
            return Permissions.OWN;
        }
        return mayUpdate(client, namespace, "pods") ? Permissions.UNRESTRICTED : Permissions.OF_METALLB;
    }

    /** Every user may create a SelfSubjectAccessReview. */
    private static boolean mayUpdate(KubernetesClient client, String namespace, String resource) {
        String review = """
                {"apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview",
                 "spec": {"resourceAttributes": {"verb": "update", "namespace": "%s", "resource": "%s"}}}
                """.formatted(namespace, resource);
        String response = client.raw("/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", "POST", review);
        return client.getKubernetesSerialization()
                .unmarshal(response, JsonNode.class)
                .at("/status/allowed")
                .asBoolean();
    }
}
