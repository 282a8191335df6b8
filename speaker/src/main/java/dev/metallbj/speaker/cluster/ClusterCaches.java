package dev.metallbj.speaker.cluster;

import dev.metallbj.config.Config;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.Specs;
import dev.metallbj.runtime.kubernetes.events.EventRecorder;
import dev.metallbj.runtime.kubernetes.events.ObjectRef;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.informer.WatchProgress;
import dev.metallbj.runtime.kubernetes.model.Container;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.speaker.layer2.Inbox;
import dev.metallbj.speaker.layer2.ownership.ClusterView;
import dev.metallbj.speaker.layer2.ownership.ClusterView.Lookup;
import dev.metallbj.speaker.layer2.standin.NodeLease;
import dev.metallbj.speaker.layer2.telemetry.ServiceEvents;
import dev.metallbj.speaker.membership.SpeakerPod;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import dev.metallbj.text.EventReason;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The speaker's informer caches and Event recorder. It notifies the {@link Inbox} of changes. While the API server is
 * unreachable, it keeps the cached state; at startup, it waits for the API server.
 */
public final class ClusterCaches implements ClusterView, ServiceEvents, AutoCloseable {
    /**
     * Selects the objects that this speaker watches.
     *
     * @param namespace the namespace of the pools and advertisements
     * @param loadBalancerClass {@code --lb-class}; empty selects Services without a class
     * @param speakers the label selector of the speaker Pods ({@code --ml-labels}). An empty string selects all Pods in
     *     the namespace. Absent without gossip, which is their only user
     * @param node this speaker's node name
     * @param ownPod this speaker's Pod name; empty if unknown
     */
    public record Scope(
            String namespace, String loadBalancerClass, Optional<String> speakers, String node, String ownPod) {}

    private final Scope scope;
    private final Informers informers;
    private final Informers ownPodInformer;
    private final Inbox inbox;
    private final ServiceFilter filter;
    private final EventRecorder events;
    private final EndpointTable endpoints;
    private final NodeTable nodes;
    private final SpeakerPodTable speakerPods;
    private final Optional<ObjectCache<Pod>> speakerPodCache;
    private final ObjectCache<Service> services;
    private final Map<WatchedKind, ObjectCache<?>> watches;
    private final SpeakerRestartTracker restarts = new SpeakerRestartTracker(System::nanoTime);
    private final NativeSpeakerTracker nativeSpeakers;
    private final NodeLeaseReader leases;
    private final ConfigCache config;
    private volatile Optional<PodMembers> members = Optional.empty();
    private volatile Optional<ClusterListener> listener = Optional.empty();
    private volatile Optional<ObjectCache<Pod>> ownPodCache = Optional.empty();
    private volatile Runnable speakerPodListener = () -> {};
    private volatile Runnable nodeListener = () -> {};
    private volatile Consumer<ParsedConfig> configListener = _ -> {};

    public ClusterCaches(
            KubernetesClient client, Scope scope, Inbox inbox, ClientMetrics metrics, EventRecorder events) {

        this.scope = scope;
        this.informers = new Informers(client);
        this.ownPodInformer = new Informers(client);
        this.filter = new ServiceFilter(scope.loadBalancerClass());
        this.leases = new NodeLeaseReader(client);
        this.events = events;
        this.inbox = inbox;
        this.endpoints = new EndpointTable(this::serviceChanged);
        this.nodes = new NodeTable(scope.node(), this::nodesChanged);
        this.speakerPods = new SpeakerPodTable(() -> {
            speakersChanged();
            speakerPodListener.run();
        });
        this.nativeSpeakers =
                new NativeSpeakerTracker(scope.ownPod(), () -> listener.ifPresent(ClusterListener::clusterChanged));
        // The caches sync in this order: the speaker Pods, which are all that gossip needs, then the small kinds, then
        // the large ones.
        this.speakerPodCache = scope.speakers().map(labels -> {
            Selection<Pod> speakers = Selection.in(scope.namespace(), Pod.class).with(labels);
            return informers.add(speakers, counted(metrics, change -> {
                restarts.accept(change);
                nativeSpeakers.accept(change);
                speakerPods.accept(change);
            }));
        });
        ObjectCache<IPAddressPool> pools = informers.add(
                Selection.in(scope.namespace(), IPAddressPool.class), counted(metrics, this::configChanged));
        ObjectCache<L2Advertisement> advertisements = informers.add(
                Selection.in(scope.namespace(), L2Advertisement.class), counted(metrics, this::configChanged));
        this.config = new ConfigCache(pools, advertisements, metrics, parsed -> {
            configListener.accept(parsed);
            listener.ifPresent(ClusterListener::clusterChanged);
        });
        ObjectCache<Node> nodeCache = informers.add(Selection.everywhere(Node.class), counted(metrics, change -> {
            nodes.accept(change);
            if (change.kind() == Change.Kind.DELETED) {
                restarts.forget(change.key());
                leases.forget(change.key());
            }
        }));
        ObjectCache<EndpointSlice> slices =
                informers.add(Selection.everywhere(EndpointSlice.class), counted(metrics, endpoints::accept));
        this.services = informers.add(
                Selection.everywhere(Service.class),
                Service::keepForAnnouncing,
                counted(metrics, change -> serviceChanged(change.key())));
        this.watches = Map.of(
                WatchedKind.NODES, nodeCache,
                WatchedKind.SERVICES, services,
                WatchedKind.ENDPOINT_SLICES, slices,
                WatchedKind.POOLS, pools,
                WatchedKind.L2_ADVERTISEMENTS, advertisements);
    }

    /** Starts the informers. Returns immediately, even if the API server is unreachable. */
    public void start() {
        members.ifPresent(PodMembers::start);
        informers.start(this::nodesChanged);
    }

    /** Records that the speaker Pods have changed. Thread-safe. */
    public void speakersChanged() {
        inbox.clusterChanged();
        listener.ifPresent(ClusterListener::clusterChanged);
    }

    private void nodesChanged() {
        inbox.clusterChanged();
        nodeListener.run();
        listener.ifPresent(ClusterListener::clusterChanged);
    }

    /**
     * Registers a second listener, and makes {@link #awaitReplacement} work without gossip. Call it once, on any
     * thread.
     */
    public void setListener(ClusterListener other) {
        listener = Optional.of(other);
        if (speakerPodCache.isEmpty() && !scope.ownPod().isEmpty()) {
            ownPodCache = Optional.of(
                    ownPodInformer.add(Selection.one(scope.namespace(), scope.ownPod(), Pod.class), _ -> {}));
            ownPodInformer.start();
        }
    }

    /** Records that the results of {@link ClusterListener#mayAnnounce} have changed. Thread-safe. */
    public void listenerPoolsChanged() {
        inbox.clusterChanged();
    }

    @Override
    public boolean isAnnouncedOtherwise(String pool) {
        return listener.filter(other -> other.mayAnnounce(pool)).isPresent();
    }

    /** Returns whether all Services and Nodes have been read and {@link #configInUse} is the cluster's. Thread-safe. */
    public boolean isConfigRead() {
        return informers.synced() && config.isRead();
    }

    /** Returns this speaker's Node; empty if it is unknown or deleted. Thread-safe. */
    public Optional<NodeView> ownNode() {
        return nodes.own();
    }

    @Override
    public boolean isSynced() {
        return informers.synced() && members.map(PodMembers::isSettled).orElse(true);
    }

    // Changes are ignored until the caches have synced, because all Services are evaluated then anyway.
    private void serviceChanged(String service) {
        if (informers.synced()) {
            inbox.serviceChanged(service);
            listener.ifPresent(other -> other.serviceChanged(service));
        }
    }

    @Override
    public Lookup service(String service) {
        return services.get(service)
                .map(found -> filter.lookup(found, endpoints.of(service)))
                .orElseGet(() -> new Lookup.Absent("serviceDeleted"));
    }

    /** Returns the creation time of the Service with this namespace/name; {@link Instant#MAX} if it is unknown. */
    public Instant created(String service) {
        return services.get(service).map(Service::created).orElse(Instant.MAX);
    }

    @Override
    public void forEachService(Consumer<String> reader) {
        services.forEach(service -> {
            if (filter.isManaged(service)) {
                reader.accept(service.key());
            }
        });
    }

    /**
     * Returns one speaker Pod per node, including this one; empty without gossip. While the API server is unreachable,
     * the last known Pods are returned. Thread-safe.
     */
    @Override
    public Collection<SpeakerPod> speakerPods() {
        return speakerPods.all();
    }

    /**
     * Registers a listener for changes of {@link #speakerPods}, in addition to the {@link Inbox}. Call it before
     * {@link #start}.
     *
     * @param listener runs on the client's callback thread; must not block
     */
    public void onSpeakerPods(Runnable listener) {
        speakerPodListener = listener;
    }

    /** Sets the source of membership without gossip. By default, every node counts. Call it before {@link #start}. */
    public void setMemberSource(PodMembers source) {
        members = Optional.of(source);
        source.onPods(nativeSpeakers::accept);
    }

    /** Returns this node and those with a speaker Pod, or every node if the Pods are unknown. Thread-safe. */
    public Members speakerNodes() {
        Set<String> withPod = speakerPods.all().stream().map(SpeakerPod::node).collect(Collectors.toSet());
        return (withPod.isEmpty() ? members() : Members.of(withPod)).with(scope.node());
    }

    /** Returns whether a speaker Pod runs MetalLB with its native BGP backend. Thread-safe. */
    public boolean hasNativeMetalLbSpeaker() {
        return nativeSpeakers.anyRemains();
    }

    /**
     * Registers a listener for the parsed configuration. Call it before {@link #start}.
     *
     * @param listener runs on the announcer's loop thread; must not block
     */
    public void onConfig(Consumer<ParsedConfig> listener) {
        configListener = listener;
    }

    /** Returns the UID of this speaker's Pod, if it is one of {@link #speakerPods}. Thread-safe. */
    public Optional<String> ownPodUid() {
        return ownPod().map(pod -> pod.getMetadata().getUid());
    }

    /** Returns the UID of this speaker's Node, if it is known. Thread-safe. */
    public Optional<String> ownNodeUid() {
        return nodes.ownUid();
    }

    /** Returns the containers of this speaker's Pod; empty if it is unknown. Thread-safe. */
    public List<Container> ownContainers() {
        return ownPod().map(pod -> pod.getSpec().containers()).orElse(List.of());
    }

    private Optional<Pod> ownPod() {
        return speakerPodCache
                .or(() -> ownPodCache)
                .flatMap(cache -> cache.get(scope.namespace() + "/" + scope.ownPod()));
    }

    /**
     * Returns whether another speaker will follow this one: its Pod is being deleted and its node is not being drained.
     * It waits for the watch event, which can arrive just after SIGTERM. Returns false if the API server is
     * unreachable.
     */
    public boolean awaitReplacement(long millis) {
        return new WatchEventWaiter(System::nanoTime, LockSupport::parkNanos)
                .await(this::isReplaced, Duration.ofMillis(millis));
    }

    private boolean isReplaced() {
        return ownPod().filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
                        .isPresent()
                && nodes.isUp(scope.node()) // A node that is shutting down gets no replacement.
                && nodes.own().filter(own -> !own.unschedulable()).isPresent();
    }

    @Override
    public Collection<NodeView> nodes() {
        return nodes.all();
    }

    @Override
    public long revision(WatchedKind kind) {
        return progress(kind).newest();
    }

    @Override
    public long readUpTo(WatchedKind kind) {
        return progress(kind).readUpTo();
    }

    private WatchProgress progress(WatchedKind kind) {
        return Objects.requireNonNull(watches.get(kind)).progress();
    }

    @Override
    public long listRevision() {
        return informers.listRevision();
    }

    @Override
    public boolean isReady(String node) {
        return nodes.isUp(node);
    }

    @Override
    public long speakerChangedAt(String node) {
        return restarts.changedAt(node);
    }

    @Override
    public void requestLease(String node) {
        leases.request(node);
    }

    @Override
    public Optional<NodeLease> lease(String node) {
        return leases.latest(node);
    }

    @Override
    public void node(EventReason reason, String message) {
        warnNode(reason, message);
    }

    @Override
    public Map<String, String> readySince() {
        return nodes.readySince();
    }

    @Override
    public boolean hasBeenReady() {
        return nodes.hasBeenReady();
    }

    @Override
    public Members members() {
        return members.map(PodMembers::members).orElse(Members.EVERY_NODE);
    }

    @Override
    public Config config() {
        return config.current();
    }

    /**
     * Returns the names of {@link #nodes}. Empty until synced, because a partial list would look complete. Thread-safe.
     */
    public Collection<String> nodeNames() {
        return informers.synced() ? nodes.names() : List.of();
    }

    /** Returns whether the Node exists and still reports to Kubernetes. Thread-safe. */
    public boolean isNodeUp(String name) {
        return nodes.isUp(name);
    }

    /** Returns the number of cached Services. Thread-safe. */
    public int countServices() {
        return services.size();
    }

    /** Returns the number of {@link #speakerPods} whose Node is up. Thread-safe. */
    public int countSpeakersOnUpNodes() {
        return (int)
                speakerPods.all().stream().filter(pod -> nodes.isUp(pod.node())).count();
    }

    /** As {@link #onSpeakerPods}, for {@link #nodeNames}. */
    public void onNodes(Runnable listener) {
        nodeListener = listener;
    }

    /** Returns the configuration that the announcer uses. Unlike {@link #config}, this is thread-safe. */
    public Config configInUse() {
        return config.last();
    }

    /** Emits a Warning Event on this speaker's Pod, if its name is known. */
    public void warnOwnPod(EventReason reason, String message) {
        if (!scope.ownPod().isEmpty()) {
            ObjectRef pod = ownPod().map(ObjectRef::of)
                    .orElse(new ObjectRef("v1", "Pod", scope.namespace(), scope.ownPod(), "", ""));
            events.record(pod, EventRecorder.Type.WARNING, reason, message);
        }
    }

    /**
     * Emits a Warning Event on this speaker's Node, for {@code kubectl describe node}. Thread-safe and non-blocking.
     */
    public void warnNode(EventReason reason, String message) {
        events.record(ObjectRef.node(scope.node()), EventRecorder.Type.WARNING, reason, message);
    }

    @Override
    public void normal(String service, EventReason reason, String message, Map<String, String> annotations) {
        record(service, EventRecorder.Type.NORMAL, reason, message, annotations);
    }

    @Override
    public void warning(String service, EventReason reason, String message, Map<String, String> annotations) {
        record(service, EventRecorder.Type.WARNING, reason, message, annotations);
    }

    @Override
    public void speaker(EventReason reason, String message) {
        warnOwnPod(reason, message);
    }

    @Override
    public void close() {
        members.ifPresent(PodMembers::close);
        informers.close();
        ownPodInformer.close();
    }

    // Records an Event, unless the Service has been deleted.
    private void record(
            String service,
            EventRecorder.Type type,
            EventReason reason,
            String message,
            Map<String, String> annotations) {
        services.get(service)
                .ifPresent(found -> events.record(ObjectRef.of(found), type, reason, message, annotations));
    }

    // Ignores status updates. The controller writes a pool's status for every assignment, and each write would
    // otherwise cause all Services to be evaluated again.
    private <T extends HasMetadata> void configChanged(Change<T> change) {
        boolean sameSpec = change.before()
                .filter(before ->
                        Specs.areSame(before.getMetadata(), change.object().getMetadata()))
                .isPresent();
        if (!sameSpec) {
            config.changed();
            inbox.clusterChanged();
        }
    }

    private static <T> Consumer<Change<T>> counted(ClientMetrics metrics, Consumer<Change<T>> listener) {
        return change -> {
            metrics.updated();
            listener.accept(change);
        };
    }
}
