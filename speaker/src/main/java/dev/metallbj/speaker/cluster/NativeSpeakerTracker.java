package dev.metallbj.speaker.cluster;

import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Container;
import dev.metallbj.runtime.kubernetes.model.Pod;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks whether a speaker Pod runs MetalLB with its native BGP backend. Written by the client's callback thread, and
 * read by any thread.
 */
final class NativeSpeakerTracker {
    /** MetalLB's chart and manifests set this variable only to select FRR or frr-k8s. */
    private static final String BACKEND_VARIABLE = "METALLB_BGP_TYPE";

    private final String ownPod;
    private final Runnable onChange;
    private final Map<String, String> repositoryByPod = new HashMap<>();
    private volatile boolean anyRemains;

    /**
     * @param ownPod the name of this speaker's Pod
     * @param onChange called when the result of {@link #anyRemains} changes
     */
    NativeSpeakerTracker(String ownPod, Runnable onChange) {
        this.ownPod = ownPod;
        this.onChange = onChange;
    }

    boolean anyRemains() {
        return anyRemains;
    }

    void accept(Change<Pod> change) {
        String name = change.object().getMetadata().getName();
        Optional<Container> speaker =
                change.kind() == Change.Kind.DELETED ? Optional.empty() : findNativeSpeaker(change.object());
        speaker.ifPresentOrElse(
                container -> repositoryByPod.put(name, container.repository()), () -> repositoryByPod.remove(name));
        // If a user has replaced only the image in MetalLB's manifests, nothing else identifies this project's Pods.
        String ownRepository = repositoryByPod.get(ownPod);
        boolean remains = repositoryByPod.values().stream().anyMatch(other -> !other.equals(ownRepository));
        if (remains != anyRemains) {
            anyRemains = remains;
            onChange.run();
        }
    }

    private static Optional<Container> findNativeSpeaker(Pod pod) {
        return pod.getSpec().containers().stream()
                .filter(container -> container.runsMetalLb() && !container.hasVariable(BACKEND_VARIABLE))
                .filter(container -> container.hasVariable("METALLB_NODE_NAME") && !pod.hasEnded())
                .findFirst();
    }
}
