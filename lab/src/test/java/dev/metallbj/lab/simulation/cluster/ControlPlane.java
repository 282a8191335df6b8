package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.election.Endpoints;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.layer2.standin.NodeLease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Kubernetes' own writers: the kubelets' reports, Node and Pod readiness, EndpointSlices and unrelated changes. */
public final class ControlPlane {
    /** The default {@code --node-monitor-grace-period} from Kubernetes 1.32 on. */
    private static final long GRACE_PERIOD = 50 * Scheduler.SECOND;

    private static final long SYNC_INTERVAL = 250 * Scheduler.MILLISECOND;
    private static final long UNRELATED_CHANGE_INTERVAL = Scheduler.SECOND;
    private static final Duration LEASE_RENEW_INTERVAL = Duration.ofSeconds(10);

    private final Cluster cluster;
    private final Map<String, Long> heartbeats = new HashMap<>();
    private final Map<String, Long> leaseRenewals = new HashMap<>();
    private final Map<String, List<String>> pods = new TreeMap<>();
    private final Map<String, List<String>> terminatingPods = new TreeMap<>();
    private final Map<String, Long> lastNotReadyAt = new HashMap<>();
    private final Map<String, Long> lastReadyAt = new HashMap<>();
    private final Set<Node> awaitingRollout = new HashSet<>();

    /** For each node, the resourceVersion from which the endpoints list its current Pods. */
    private final Map<String, Long> podsListedFrom = new HashMap<>();

    ControlPlane(Cluster cluster) {
        this.cluster = cluster;
        cluster.scheduler().every(SYNC_INTERVAL, this::sync);
        if (!cluster.layout().has(Layout.Option.IDLE)) {
            cluster.scheduler().every(UNRELATED_CHANGE_INTERVAL, this::makeUnrelatedChange);
        }
    }

    /** The nodes of the Service's Pods. Changes to the list appear in the API with the next sync. */
    public List<String> pods(String service) {
        return pods.computeIfAbsent(service, _ -> new ArrayList<>());
    }

    /** The nodes among {@link #pods} whose Pods still serve, but are no longer ready. */
    List<String> terminatingPods(String service) {
        return terminatingPods.computeIfAbsent(service, _ -> new ArrayList<>());
    }

    public boolean wasEverNotReady(String node) {
        return lastNotReadyAt.containsKey(node);
    }

    /** Whether the Node is NotReady, or was within this many nanoseconds. */
    public boolean wasNotReadyWithin(long time, String node) {
        Long at = lastNotReadyAt.get(node);
        return at != null && cluster.scheduler().now() - at <= time;
    }

    /** For how many nanoseconds the Node has not been Ready. */
    public long timeSinceReady(Node node) {
        return cluster.scheduler().now() - lastReadyAt.getOrDefault(node.name(), Scheduler.ORIGIN);
    }

    /** Replaces every Pod with one that has another IP, as soon as the kubelet of its node reads the API. */
    public void rollOut() {
        awaitingRollout.addAll(cluster.nodes());
    }

    /** Whether the Service's Pod that this view lists on the node still exists. */
    public boolean podExists(String service, String node, ApiState view) {
        // A deleted Pod runs until its kubelet reads that.
        boolean isDeleted = !pods(service).contains(node) && cluster.node(node).sendsHeartbeats();
        return !isDeleted && view.revision() >= podsListedFrom.getOrDefault(node, 0L);
    }

    Endpoints endpoints(String service) {
        Set<String> serving = new TreeSet<>(pods(service));
        serving.retainAll(cluster.api().state().readyNodes());
        serving.removeIf(node -> cluster.node(node).awaitsPlugin());
        Set<String> ready = new TreeSet<>(serving);
        terminatingPods(service).forEach(ready::remove);
        return new Endpoints(!serving.isEmpty(), serving, ready);
    }

    void sync() {
        ApiServer api = cluster.api();
        cluster.nodes().forEach(Node::syncProxy);
        Set<String> readyNodes = new TreeSet<>();
        Set<String> readySpeakers = new TreeSet<>();
        for (Node node : cluster.nodes()) {
            if (node.sendsHeartbeats()) {
                reportAsKubelet(node);
            }
            if (node.sendsHeartbeats() || !api.isRunning()) {
                heartbeats.put(node.name(), cluster.scheduler().now());
            }
            long silence = cluster.scheduler().now() - heartbeats.getOrDefault(node.name(), Scheduler.ORIGIN);
            if (node.isMarkedNotReady() || silence > GRACE_PERIOD) {
                lastNotReadyAt.put(node.name(), cluster.scheduler().now());
                continue;
            }
            readyNodes.add(node.name());
            lastReadyAt.put(node.name(), cluster.scheduler().now());
            if (node.sendsHeartbeats()
                    ? hasReadySpeaker(node)
                    : api.state().readySpeakers().contains(node.name())) {
                readySpeakers.add(node.name());
            }
        }
        if (!readyNodes.equals(api.state().readyNodes())
                && !api.state().services().isEmpty()) {
            cluster.timeline().add("Ready nodes: " + readyNodes);
        }
        if (!readyNodes.equals(api.state().readyNodes())
                || !readySpeakers.equals(api.state().readySpeakers())) {
            api.update(api.state().withReadiness(readyNodes, readySpeakers));
        }
        api.state().services().forEach((key, service) -> {
            Endpoints endpoints = endpoints(key);
            if (!endpoints.equals(service.view().endpoints())) {
                api.update(api.state().withEndpoints(key, endpoints));
            }
        });
    }

    private void makeUnrelatedChange() {
        ApiServer api = cluster.api();
        if (api.isRunning()) {
            api.update(api.state().withUnrelatedChange());
        }
    }

    private void reportAsKubelet(Node node) {
        long now = cluster.scheduler().now();
        leaseRenewals.merge(node.name(), now, (last, _) -> now - last < LEASE_RENEW_INTERVAL.toNanos() ? last : now);
        ApiServer api = cluster.api();
        if (!node.containerStatus().equals(api.state().containers().get(node.name()))) {
            api.update(api.state().withContainer(node.name(), node.containerStatus()));
        }
        if (awaitingRollout.remove(node)) {
            api.update(api.state().withUnrelatedChange());
            podsListedFrom.put(node.name(), api.state().revision());
        }
    }

    Optional<NodeLease.Renewal> leaseRenewal(String node) {
        return Optional.ofNullable(leaseRenewals.get(node))
                .map(time -> new NodeLease.Renewal(time.toString(), LEASE_RENEW_INTERVAL));
    }

    private static boolean hasReadySpeaker(Node node) {
        return node.speaker().filter(speaker -> speaker.view().revision() > 0).isPresent();
    }
}
