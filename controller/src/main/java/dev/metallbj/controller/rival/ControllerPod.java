package dev.metallbj.controller.rival;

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

/** A Pod, as far as it matters which program runs in it. */
@Group("")
@Version("v1")
@Kind("Pod")
@Plural("pods")
@JsonDeserialize(using = JsonDeserializer.None.class)
@JsonIgnoreProperties(ignoreUnknown = true)
final class ControllerPod extends SlimObject implements Namespaced {

    /** What is wanted. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Spec(List<ContainerSpec> containers) {
        // The deserialiser passes null for what is absent.
        Spec {
            containers = Objects.requireNonNullElse(containers, List.of());
        }
    }

    /** What the kubelet says. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record Status(String phase, List<ContainerStatus> containerStatuses) {
        // As above.
        Status {
            phase = Objects.requireNonNullElse(phase, "");
            containerStatuses = Objects.requireNonNullElse(containerStatuses, List.of());
        }
    }

    /** @param state one of {@code waiting}, {@code running} and {@code terminated}, with details */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record ContainerStatus(String name, Map<String, Object> state) {
        // As above.
        ContainerStatus {
            name = Objects.requireNonNullElse(name, "");
            state = Objects.requireNonNullElse(state, Map.of());
        }
    }

    /** Whether a program may do anything. */
    enum ContainerPhase {
        /** Its image is being fetched, or no node takes it. */
        PENDING,
        /** It runs, or is started again after it ended. */
        RUNNING,
        /** For good. */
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

    /** Of one of the programs in {@code spec.containers}. */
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

    /** The Deployment that made it; empty when it is of something else. A ReplicaSet is called as its Deployment, and has a hash behind that. */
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
