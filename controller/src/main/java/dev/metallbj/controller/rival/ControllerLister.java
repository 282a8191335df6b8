package dev.metallbj.controller.rival;

import dev.metallbj.controller.rival.ControllerPod.ContainerPhase;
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

/**
 * Finds MetalLB's controllers in the operator's namespace: each method makes a request or two on the calling thread, which end in time. One thread at a
 * time.
 */
final class ControllerLister {

    /** As charts label the Pods, whatever else is renamed in them; then as manifests do. No selector can say "or". */
    private static final List<String> LABEL_SELECTORS =
            List.of("app.kubernetes.io/component=controller", "component=controller");

    /**
     * The Pods at one time.
     *
     * @param running those with a rival in them that may be at work
     * @param anyPending whether another one may soon be
     * @param resourceVersion what a Pod did that is gone by now has an older one
     */
    record Pods(Map<ConflictingController, ControllerPod> running, boolean anyPending, String resourceVersion) {}

    /** Makes requests that only read. */
    interface Reader {
        <T> T read(Function<KubernetesClient, T> request);
    }

    private final OtherControllers.Own own;
    private final Reader reader;

    /** As of the last look at Pods. */
    private ControllerMatcher matcher;

    /** @param reader makes the requests */
    ControllerLister(OtherControllers.Own own, Reader reader) {
        this.own = own;
        this.reader = reader;
        this.matcher = new ControllerMatcher(own.lbClass(), Set.of());
    }

    /** @throws KubernetesClientException when they cannot be listed */
    Pods pods() {
        Map<String, ControllerPod> pods = new HashMap<>();
        String version = "";
        for (String labels : LABEL_SELECTORS) {
            KubernetesResourceList<ControllerPod> list = reader.read(client -> client.resources(ControllerPod.class)
                    .inNamespace(own.namespace())
                    .withLabelSelector(labels)
                    .list());
            list.getItems().forEach(pod -> pods.put(pod.getMetadata().getName(), pod));
            version = Objects.requireNonNullElse(list.getMetadata().getResourceVersion(), "");
        }
        matcher = new ControllerMatcher(own.lbClass(), images(Optional.ofNullable(pods.remove(own.pod()))));
        Map<ConflictingController, ControllerPod> running = new HashMap<>();
        boolean anyPending = false;
        for (ControllerPod pod : pods.values()) {
            Map<String, String> labels = labels(pod);
            Optional<ContainerSpec> container =
                    matcher.conflictingContainer(labels, pod.getSpec().containers());
            ContainerPhase phaseOf = container.map(pod::phaseOf).orElse(ContainerPhase.TERMINATED);
            anyPending |= phaseOf == ContainerPhase.PENDING;
            if (phaseOf == ContainerPhase.RUNNING) {
                running.put(
                        new ConflictingController(
                                pod.getMetadata().getName(),
                                pod.deployment(),
                                ControllerMatcher.version(labels, container.orElseThrow()),
                                pod.isBeingDeleted()),
                        pod);
            }
        }
        return new Pods(running, anyPending, version);
    }

    private static Set<String> images(Optional<ControllerPod> pod) {
        return pod.stream()
                .flatMap(one -> one.getSpec().containers().stream())
                .map(ContainerSpec::image)
                .collect(Collectors.toSet());
    }

    /**
     * Those that make such Pods, whether there is one now or not.
     *
     * @throws KubernetesClientException when they cannot be listed
     */
    Map<ConflictingController, ControllerDeployment> deployments() {
        Map<ConflictingController, ControllerDeployment> conflicts = new HashMap<>();
        for (ControllerDeployment one : reader.read(client -> client.resources(ControllerDeployment.class)
                .inNamespace(own.namespace())
                .list()
                .getItems())) {
            String name = one.getMetadata().getName();
            ControllerPod template = one.getSpec().template();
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
