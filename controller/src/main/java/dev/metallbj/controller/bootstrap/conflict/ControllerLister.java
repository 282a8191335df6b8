package dev.metallbj.controller.bootstrap.conflict;

import dev.metallbj.controller.bootstrap.conflict.ControllerPods.ContainerPhase;
import dev.metallbj.runtime.kubernetes.model.Container;
import dev.metallbj.runtime.kubernetes.model.Pod;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Lists MetalLB's controllers in this controller's namespace. Requests block the caller. Not thread-safe. */
final class ControllerLister {

    /** The label of the charts and that of the plain manifests. A label selector cannot express "or". */
    private static final List<String> LABEL_SELECTORS =
            List.of("app.kubernetes.io/component=controller", "component=controller");

    /**
     * The result of listing the Pods.
     *
     * @param running the conflicting controllers that may be running, with their Pods
     * @param anyPending whether another conflicting controller may start soon
     * @param resourceVersion the list's version, which is newer than any write by a Pod that is already gone
     */
    record Pods(Map<ConflictingController, Pod> running, boolean anyPending, String resourceVersion) {}

    /** Sends read-only requests. */
    interface Reader {
        <T> T read(Function<KubernetesClient, T> request);
    }

    private final ConflictGuard.ControllerIdentity own;
    private final Reader reader;

    /** Updated each time the Pods are listed. */
    private ControllerMatcher matcher;

    ControllerLister(ConflictGuard.ControllerIdentity own, Reader reader) {
        this.own = own;
        this.reader = reader;
        this.matcher = new ControllerMatcher(own.lbClass(), Set.of());
    }

    /** Lists the Pods. Throws {@link KubernetesClientException} if a request fails. */
    Pods pods() {
        Map<String, Pod> pods = new HashMap<>();
        String version = "";
        for (String labels : LABEL_SELECTORS) {
            KubernetesResourceList<Pod> list = reader.read(client -> client.resources(Pod.class)
                    .inNamespace(own.namespace())
                    .withLabelSelector(labels)
                    .list());
            list.getItems().forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
            version = Objects.requireNonNullElse(list.getMetadata().getResourceVersion(), "");
        }
        matcher = new ControllerMatcher(own.lbClass(), images(Optional.ofNullable(pods.remove(own.pod()))));
        Map<ConflictingController, Pod> running = new HashMap<>();
        boolean anyPending = false;
        for (Pod pod : pods.values()) {
            Map<String, String> labels = labels(pod);
            Optional<Container> container =
                    matcher.conflictingContainer(labels, pod.getSpec().containers());
            ContainerPhase phaseOf =
                    container.map(one -> ControllerPods.phaseOf(pod, one)).orElse(ContainerPhase.TERMINATED);
            anyPending |= phaseOf == ContainerPhase.PENDING;
            if (phaseOf == ContainerPhase.RUNNING) {
                running.put(
                        new ConflictingController(
                                pod.getMetadata().getName(),
                                ControllerPods.deployment(pod),
                                ControllerMatcher.version(labels, container.orElseThrow()),
                                pod.isTerminating()),
                        pod);
            }
        }
        return new Pods(running, anyPending, version);
    }

    private static Set<String> images(Optional<Pod> pod) {
        return pod.stream()
                .flatMap(one -> one.getSpec().containers().stream())
                .map(Container::image)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the Deployments of conflicting controllers, whether or not they currently have a Pod.
     *
     * @throws KubernetesClientException if the request fails
     */
    Map<ConflictingController, ControllerDeployment> deployments() {
        Map<ConflictingController, ControllerDeployment> conflicts = new HashMap<>();
        for (ControllerDeployment one : reader.read(client -> client.resources(ControllerDeployment.class)
                .inNamespace(own.namespace())
                .list()
                .getItems())) {
            String name = one.getMetadata().getName();
            Pod template = one.getSpec().template();
            if (!name.equals(own.deployment()) && one.getSpec().replicas() > 0) {
                Map<String, String> labels = labels(template);
                matcher.conflictingContainer(labels, template.getSpec().containers())
                        .ifPresent(container -> conflicts.put(
                                new ConflictingController(
                                        "", name, ControllerMatcher.version(labels, container), false),
                                one));
            }
        }
        return conflicts;
    }

    private static Map<String, String> labels(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
    }
}
