package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.lab.simulation.time.Scheduler;
import dev.metallbj.speaker.layer2.Inbox;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.standin.NodeLease;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** One speaker's informer caches. */
final class SpeakerCache implements ClusterView {
    private final Cluster cluster;
    private final Node node;
    private final Inbox inbox;
    private final Runnable onFirstSync;
    private final ApiWatch watch;
    private final Map<String, Long> speakerChangedAt = new HashMap<>();
    private final Map<String, NodeLease> leases = new HashMap<>();
    private final Set<String> leasesInFlight = new HashSet<>();
    private ApiState state = ApiState.EMPTY;
    private long listRevision;
    private boolean hasBeenReady;

    /** @param process runs an action in the speaker's process and wakes the announcer */
    SpeakerCache(Cluster cluster, Node node, Inbox inbox, Consumer<Runnable> process, Runnable onFirstSync) {
        this.cluster = cluster;
        this.node = node;
        this.inbox = inbox;
        this.onFirstSync = onFirstSync;
        this.watch = new ApiWatch(cluster, node, next -> process.accept(() -> apply(next)));
    }

    ApiState state() {
        return state;
    }

    void close() {
        watch.close();
    }

    private void apply(ApiState next) {
        ApiState before = state;
        state = next;
        hasBeenReady |= next.readyNodes().contains(node.name());
        next.services().forEach((key, service) -> {
            if (!service.equals(before.services().get(key))) {
                inbox.serviceChanged(key);
            }
        });
        before.services().keySet().stream()
                .filter(key -> !next.services().containsKey(key))
                .forEach(inbox::serviceChanged);
        next.containers().forEach((name, status) -> {
            if (!status.equals(before.containers().get(name))) {
                speakerChangedAt.put(name, cluster.scheduler().now());
            }
        });
        if (!next.nodes().equals(before.nodes()) || !next.readySince().equals(before.readySince())) {
            inbox.clusterChanged();
        }
        if (before.revision() == 0) {
            listRevision = next.revision();
            onFirstSync.run();
        }
    }

    /** Assumes the worst case: the last change before the list was a deletion, which no listed object shows. */
    @Override
    public long revision(WatchedKind kind) {
        return state.revision(kind) == listRevision ? Math.max(0, listRevision - 1) : state.revision(kind);
    }

    @Override
    public long readUpTo(WatchedKind kind) {
        return state.revision(kind);
    }

    @Override
    public long listRevision() {
        return listRevision;
    }

    @Override
    public boolean isReady(String name) {
        return state.readyNodes().contains(name);
    }

    @Override
    public long speakerChangedAt(String name) {
        return speakerChangedAt.getOrDefault(name, Long.MIN_VALUE);
    }

    @Override
    public void requestLease(String name) {
        Scheduler scheduler = cluster.scheduler();
        if (!node.reachesApi() || !leasesInFlight.add(name)) {
            return;
        }
        long latency = node.leaseLag();
        Optional<NodeLease.Renewal> renewal = cluster.controlPlane().leaseRenewal(name);
        scheduler.after(latency, () -> {
            leasesInFlight.remove(name);
            leases.put(name, new NodeLease(scheduler.now(), latency, renewal));
        });
    }

    @Override
    public Optional<NodeLease> lease(String name) {
        return Optional.ofNullable(leases.get(name));
    }

    @Override
    public boolean isSynced() {
        return state.revision() > 0;
    }

    @Override
    public Lookup service(String service) {
        return state.services().containsKey(service)
                ? new Lookup.Present(state.service(service))
                : new Lookup.Absent("serviceDeleted");
    }

    @Override
    public void forEachService(Consumer<String> reader) {
        state.services().keySet().forEach(reader);
    }

    @Override
    public Collection<NodeView> nodes() {
        return List.copyOf(state.nodes().values());
    }

    @Override
    public Map<String, String> readySince() {
        return state.readySince();
    }

    @Override
    public boolean hasBeenReady() {
        return hasBeenReady;
    }

    @Override
    public Members members() {
        return Members.EVERY_NODE;
    }

    @Override
    public Config config() {
        return isSynced() ? cluster.config() : Config.EMPTY;
    }

    @Override
    public Collection<SpeakerPod> speakerPods() {
        return isSynced() ? cluster.speakerPods() : List.of();
    }
}
