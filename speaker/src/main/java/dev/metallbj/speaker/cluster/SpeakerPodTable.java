package dev.metallbj.speaker.cluster;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.PodStatus;
import dev.metallbj.runtime.kubernetes.model.PodStatus.PodIP;
import dev.metallbj.speaker.membership.SpeakerPod;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps one speaker Pod per node. If a node has several, as during a rolling update, the newest running one counts. A
 * terminating Pod counts while there is no other, because its speaker still runs. Written by the client's callback
 * thread, and read by any thread.
 */
final class SpeakerPodTable {

    private final Map<String, Candidate> candidates = new HashMap<>();
    private final Map<String, SpeakerPod> byNode = new ConcurrentHashMap<>();
    private final Runnable onChange;

    /** @param onChange called when the result of {@link #all} changes, which most Pod changes do not cause */
    SpeakerPodTable(Runnable onChange) {
        this.onChange = onChange;
    }

    /** Returns one Pod for each node that has a Pod with an IP. */
    Collection<SpeakerPod> all() {
        return List.copyOf(byNode.values());
    }

    void accept(Change<Pod> change) {
        Optional<Candidate> now = change.kind() == Change.Kind.DELETED ? Optional.empty() : candidate(change.object());
        Candidate before = now.isPresent() ? candidates.put(change.key(), now.get()) : candidates.remove(change.key());
        boolean changed = now.isPresent() && choose(now.get().pod.node());
        // A Pod never moves, but a new one with the same name may be on another node.
        changed |= before != null && choose(before.pod.node());
        if (changed) {
            onChange.run();
        }
    }

    /** Selects the node's Pod. Returns whether the selection changed. */
    private boolean choose(String node) {
        Optional<SpeakerPod> best = candidates.values().stream()
                .filter(one -> one.pod.node().equals(node))
                .max(Candidate.ORDER)
                .map(Candidate::pod);
        SpeakerPod before = best.isPresent() ? byNode.put(node, best.get()) : byNode.remove(node);
        return !best.equals(Optional.ofNullable(before));
    }

    /** Returns empty for a Pod whose speaker cannot be running: it is unscheduled, has no IP yet, or has finished. */
    private static Optional<Candidate> candidate(Pod pod) {
        PodStatus status = pod.getStatus();
        String node = pod.getSpec().nodeName();
        List<IpAddress> addresses = addresses(status);
        boolean ended = status.phase().equals("Succeeded") || status.phase().equals("Failed");
        if (ended || node.isEmpty() || addresses.isEmpty()) {
            return Optional.empty();
        }
        ObjectMeta metadata = pod.getMetadata();
        return Optional.of(new Candidate(
                new SpeakerPod(node, addresses, pod.speakerVersion()),
                status.phase().equals("Running"),
                pod.isTerminating(),
                requireNonNullElse(metadata.getCreationTimestamp(), ""),
                requireNonNullElse(metadata.getName(), "")));
    }

    private static List<IpAddress> addresses(PodStatus status) {
        List<IpAddress> addresses = new ArrayList<>(2);
        for (PodIP one : status.podIPs()) {
            IpAddress.tryParse(one.ip()).ifPresent(addresses::add);
        }
        if (addresses.isEmpty()) {
            IpAddress.tryParse(status.podIP()).ifPresent(addresses::add);
        }
        return addresses;
    }

    /**
     * A Pod that may be selected for its node.
     *
     * @param created the creation timestamp in the API's format, which sorts chronologically
     */
    private record Candidate(SpeakerPod pod, boolean running, boolean deleting, String created, String name) {
        static final Comparator<Candidate> ORDER = Comparator.comparing(Candidate::running)
                .thenComparing(Candidate::deleting, Comparator.reverseOrder())
                .thenComparing(Candidate::created)
                .thenComparing(Candidate::name);
    }
}
