package dev.metallbj.controller.placement;

import dev.metallbj.config.Layer2Advertisement;
import dev.metallbj.controller.placement.choice.Announcers;
import dev.metallbj.controller.placement.choice.NodeFacts;
import dev.metallbj.crd.ConfigParser;
import dev.metallbj.runtime.kubernetes.Specs;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Determines which nodes can announce, from the Nodes, the speaker Pods and the advertisements. A change updates one
 * entry, and the combined result is computed on demand.
 */
final class AnnouncerWatch implements AutoCloseable {
    /** The chart always puts this label on the speaker Pods. */
    private static final String SPEAKER_SELECTOR = "app.kubernetes.io/component=speaker";

    private static final String EFFECT_IF_FORBIDDEN =
            "the first node to announce an IP becomes its home node, regardless of how many IPs that node"
                    + " already has";

    private final Selection<Pod> speakerPods;
    private final Selection<dev.metallbj.crd.L2Advertisement> allAdvertisements;
    private final Informers podWatch;
    private final Informers advertisementWatch;
    private final ObjectCache<Pod> pods;
    private final ObjectCache<dev.metallbj.crd.L2Advertisement> advertisements;
    private final Consumer<String> listener;
    private final Map<String, NodeFacts> nodes = new ConcurrentHashMap<>();
    private final Set<String> notReady = ConcurrentHashMap.newKeySet();

    /** The node of each ready Pod, by the Pod's key. */
    private final Map<String, String> readyPods = new ConcurrentHashMap<>();

    private final AtomicBoolean changed = new AtomicBoolean(true);
    // The remaining fields are guarded by this object's monitor.
    private List<Layer2Advertisement> validAdvertisements = List.of();
    private Announcers last = new Announcers(Map.of(), Set.of(), List.of());

    /**
     * Creates the watches without starting them.
     *
     * @param client the client for the watches
     * @param namespace the controller's namespace
     * @param listener receives each node whose speaker Pod changed its readiness; runs on the client's thread and
     *     must not block
     */
    AnnouncerWatch(KubernetesClient client, String namespace, Consumer<String> listener) {
        this.listener = listener;
        podWatch = new Informers(client);
        speakerPods = Selection.in(namespace, Pod.class).with(SPEAKER_SELECTOR);
        pods = podWatch.add(speakerPods, Pod::trim, this::podChanged);
        advertisementWatch = new Informers(client);
        allAdvertisements = Selection.in(namespace, dev.metallbj.crd.L2Advertisement.class);
        advertisements = advertisementWatch.add(allAdvertisements, this::advertisementChanged);
    }

    /** Starts the watches and returns at once. */
    void start(WatchPermissions permissions) {
        permissions.whenGranted(speakerPods, EFFECT_IF_FORBIDDEN, podWatch::start);
        permissions.whenGranted(allAdvertisements, EFFECT_IF_FORBIDDEN, advertisementWatch::start);
    }

    /** Handles a change of a Node. Runs on the client's thread. */
    void nodeChanged(Change<Node> change) {
        if (change.kind() == Change.Kind.DELETED) {
            nodes.remove(change.key());
            notReady.remove(change.key());
            changed.set(true);
            return;
        }
        if (change.object().getStatus().conditions().stream()
                .anyMatch(one -> one.type().equals("Ready") && !one.status().equals("True"))) {
            notReady.add(change.key());
        } else {
            notReady.remove(change.key());
        }
        NodeFacts now = facts(change);
        if (!now.equals(nodes.put(change.key(), now))) { // Ignore heartbeats.
            changed.set(true);
        }
    }

    /** Returns the current state; empty while a cache is not synced or RBAC forbids its watch. Any thread. */
    synchronized Optional<Announcers> current() {
        if (!pods.synced() || !advertisements.synced()) {
            return Optional.empty();
        }
        if (changed.compareAndSet(true, false)) {
            readAdvertisements();
            last = new Announcers(nodes, Set.copyOf(readyPods.values()), validAdvertisements);
        }
        return Optional.of(last);
    }

    /**
     * Returns whether the node's speaker may be ready. If no ready Pod is known at all, the speakers may have other
     * labels, so this returns true. Any thread.
     */
    boolean mayHaveReadySpeaker(String node) {
        return readyPods.isEmpty() || readyPods.containsValue(node);
    }

    /** Returns whether the Node's Ready condition is False or Unknown. Any thread. */
    boolean isNotReady(String node) {
        return notReady.contains(node);
    }

    boolean hasSyncedPods() {
        return pods.synced();
    }

    boolean hasSyncedAdvertisements() {
        return advertisements.synced();
    }

    /** Returns the names of all known nodes. Any thread. */
    Set<String> nodeNames() {
        return nodes.keySet();
    }

    /** Visits every speaker Pod that is bound to a node. Any thread. */
    void forEachPod(Consumer<SpeakerInfo> reader) {
        pods.forEach(pod -> {
            if (!pod.getSpec().nodeName().isEmpty()) {
                reader.accept(new SpeakerInfo(
                        pod.getMetadata().getName(),
                        pod.getSpec().nodeName(),
                        pod.speakerVersion(),
                        pod.isReady(),
                        pod.getStatus().waitingReason(),
                        pod.isTerminating() ? "" : pod.getStatus().crashReason(),
                        pod.readinessSince()));
            }
        });
    }

    /** Returns a counter that changes whenever a speaker Pod or an advertisement changes. Any thread. */
    long changes() {
        return pods.changes() + advertisements.changes();
    }

    /** Keeps the last valid version of an invalid advertisement, as the speakers do. */
    private void readAdvertisements() {
        List<dev.metallbj.crd.L2Advertisement> objects = new ArrayList<>(advertisements.size());
        advertisements.forEach(objects::add);
        validAdvertisements = ConfigParser.parseUsable(List.of(), objects, validAdvertisements)
                .advertisements();
    }

    private void podChanged(Change<Pod> change) {
        boolean isReady =
                change.kind() != Change.Kind.DELETED && change.object().isReady();
        String node = change.object().getSpec().nodeName();
        String before = isReady ? readyPods.put(change.key(), node) : readyPods.remove(change.key());
        if (isReady != (before != null) || isReady && !node.equals(before)) {
            changed.set(true);
            listener.accept(node);
        }
    }

    private void advertisementChanged(Change<dev.metallbj.crd.L2Advertisement> change) {
        boolean sameSpec = change.before()
                .filter(before ->
                        Specs.areSame(before.getMetadata(), change.object().getMetadata()))
                .isPresent();
        if (!sameSpec) {
            changed.set(true);
        }
    }

    private static NodeFacts facts(Change<Node> change) {
        Node node = change.object();
        Map<String, String> labels = node.getMetadata().getLabels();
        return new NodeFacts(
                change.key(),
                labels == null ? Map.of() : labels,
                node.isTrue("Ready") && !node.getSpec().unschedulable());
    }

    @Override
    public void close() {
        podWatch.close();
        advertisementWatch.close();
    }
}
