package dev.metallbj.controller.bootstrap.conflict;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.metallbj.runtime.kubernetes.model.SlimObject;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Kind;
import io.fabric8.kubernetes.model.annotation.Plural;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The fields of a Pod that identify what it runs and whether it is running. */
@Group("")
@Version("v1")
@Kind("Pod")
@Plural("pods")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class ControllerPod extends SlimObject implements Namespaced {

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Spec(List<ContainerSpec> containers) {
        // Jackson passes null for absent fields, here and in the records below.
        Spec {
            containers = Objects.requireNonNullElse(containers, List.of());
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Status(String phase, List<ContainerStatus> containerStatuses) {
        Status {
            phase = Objects.requireNonNullElse(phase, "");
            containerStatuses = Objects.requireNonNullElse(containerStatuses, List.of());
        }
    }

    /** The {@code state} has one key: {@code waiting}, {@code running} or {@code terminated}. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContainerStatus(String name, Map<String, Object> state) {
        ContainerStatus {
            name = Objects.requireNonNullElse(name, "");
            state = Objects.requireNonNullElse(state, Map.of());
        }
    }

    /** Whether a container can write to the API, now or later. */
    enum ContainerPhase {
        /** The Pod is not scheduled yet, or its image is being pulled. */
        PENDING,
        /** The container is running or will be restarted. */
        RUNNING,
        /** The container will not run again. */
        TERMINATED
    }

    private Spec spec = new Spec(List.of());
    private Status status = new Status("", List.of());

    public Spec getSpec() {
        return spec;
    }

    public void setSpec(Spec spec) {
        this.spec = spec;
    }

    public Status getStatus() {
        return status;
    }

    public void setStatus(Status status) {
        this.status = status;
    }

    boolean isBeingDeleted() {
        return getMetadata().getDeletionTimestamp() != null;
    }

    /** Returns the phase of one of the containers in {@code spec.containers}. */
    ContainerPhase phaseOf(ContainerSpec container) {
        Map<String, Object> state = status.containerStatuses().stream()
                .filter(one -> one.name().equals(container.name()))
                .findFirst()
                .map(ContainerStatus::state)
                .orElse(Map.of());
        boolean pending = status.phase().equals("Pending") && !state.containsKey("running");
        if (status.phase().equals("Succeeded")
                || status.phase().equals("Failed")
                || isBeingDeleted() && (pending || state.containsKey("terminated"))) {
            return ContainerPhase.TERMINATED;
        }
        return pending ? ContainerPhase.PENDING : ContainerPhase.RUNNING;
    }

    /**
     * Returns the name of the Pod's Deployment, or an empty string. A ReplicaSet is named after its Deployment,
     * followed by the Pod template's hash.
     */
    String deployment() {
        String hash = Objects.requireNonNullElse(getMetadata().getLabels(), Map.<String, String>of())
                .getOrDefault("pod-template-hash", "");
        return getMetadata().getOwnerReferences().stream()
                .filter(owner -> owner.getKind().equals("ReplicaSet")
                        && !hash.isEmpty()
                        && owner.getName().endsWith("-" + hash))
                .map(owner -> owner.getName().substring(0, owner.getName().length() - hash.length() - 1))
                .findFirst()
                .orElse("");
    }
}
