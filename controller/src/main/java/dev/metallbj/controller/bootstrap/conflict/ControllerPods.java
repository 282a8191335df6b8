package dev.metallbj.controller.bootstrap.conflict;

import dev.metallbj.runtime.kubernetes.model.Container;
import dev.metallbj.runtime.kubernetes.model.Pod;
import java.util.Map;
import java.util.Objects;

/** Determines whether the Pod of another controller can still write, and which Deployment owns it. Pure. */
final class ControllerPods {

    /** Whether a container can write to the API, now or later. */
    enum ContainerPhase {
        /** The Pod is not scheduled yet, or its image is being pulled. */
        PENDING,
        /** The container is running or will be restarted. */
        RUNNING,
        /** The container will not run again. */
        TERMINATED
    }

    private ControllerPods() {}

    /** Returns the phase of one of the containers in {@code spec.containers}. */
    static ContainerPhase phaseOf(Pod pod, Container container) {
        String phase = pod.getStatus().phase();
        String state = pod.getStatus().containerStates().getOrDefault(container.name(), "");
        boolean pending = phase.equals("Pending") && !state.equals("running");
        if (phase.equals("Succeeded")
                || phase.equals("Failed")
                || pod.isTerminating() && (pending || state.equals("terminated"))) {
            return ContainerPhase.TERMINATED;
        }
        return pending ? ContainerPhase.PENDING : ContainerPhase.RUNNING;
    }

    /**
     * Returns the name of the Pod's Deployment, or an empty string. A ReplicaSet is named after its Deployment,
     * followed by the Pod template's hash.
     */
    static String deployment(Pod pod) {
        String hash = Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.<String, String>of())
                .getOrDefault("pod-template-hash", "");
        return pod.getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals("ReplicaSet")
                        && !hash.isEmpty()
                        && owner.getName().endsWith("-" + hash))
                .map(owner -> owner.getName().substring(0, owner.getName().length() - hash.length() - 1))
                .findFirst()
                .orElse("");
    }
}
