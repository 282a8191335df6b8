package dev.metallbj.speaker.kubernetes;

import dev.metallbj.config.Config;
import dev.metallbj.crd.IPAddressPool;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ParsedConfig;
import dev.metallbj.election.Members;
import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.Change;
import dev.metallbj.runtime.kubernetes.EventRecorder;
import dev.metallbj.runtime.kubernetes.Informers;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.kubernetes.ObjectRef;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.kubernetes.Specs;
import dev.metallbj.runtime.kubernetes.model.EndpointSlice;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.Service;
import dev.metallbj.runtime.metrics.ClientMetrics;
import dev.metallbj.speaker.announce.Inbox;
import dev.metallbj.speaker.announce.decide.ClusterView;
import dev.metallbj.speaker.announce.decide.ClusterView.Lookup;
import dev.metallbj.speaker.announce.decide.ClusterView.Revisions;
import dev.metallbj.speaker.announce.telemetry.ServiceEvents;
import dev.metallbj.speaker.gossip.SpeakerPod;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The caches that the speaker reads, and where its Events go. Tells the {@link Inbox} of changes; while the API server is away it keeps what
 * it has, and an API server that is not there yet is waited for.
 */
public final class ClusterCaches implements ClusterView, ServiceEvents, AutoCloseable {
    /**
     * Which objects are ours.
     *
     * @param namespace where pools and advertisements count
     * @param loadBalancerClass {@code --lb-class}; empty = Services without a class
     * @param speakers label selector of the speakers' Pods ({@code --ml-labels}; empty text = all Pods of the namespace); empty without
     *     gossip, which alone needs them
     * @param node name of the node that this speaker runs on
     * @param ownPod name of the Pod that this speaker runs in; empty = not known
     */
    public record Scope(
            String namespace, String loadBalancerClass, Optional<String> speakers, String node, String ownPod) {}

    private static final long LOOK_NANOS = Duration.ofMillis(10).toNanos();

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
    private final ServiceRevisions revisions = new ServiceRevisions();
    private final ConfigKeeper config;
    private volatile Optional<PodMembers> members = Optional.empty();
    private volatile Optional<ClusterFollower> follower = Optional.empty();
    private volatile Optional<ObjectCache<Pod>> ownPodCache = Optional.empty();
    private volatile Runnable speakerPodListener = () -> {};
    private volatile Runnable nodeListener = () -> {};
    private volatile Consumer<ParsedConfig> configListener = _ -> {};

    /** Declares the caches; {@link #start} begins to fill them. */
    public ClusterCaches(
            KubernetesClient client, Scope scope, Inbox inbox, ClientMetrics metrics, EventRecorder events) {

        this.scope = scope;
        this.informers = new Informers(client);
        this.ownPodInformer = new Informers(client);
        this.filter = new ServiceFilter(scope.loadBalancerClass());
        this.events = events;
        this.inbox = inbox;
        this.endpoints = new EndpointTable(this::serviceChanged);
        this.nodes = new NodeTable(scope.node(), this::nodesChanged);
        this.speakerPods = new SpeakerPodTable(() -> {
            inbox.clusterChanged();
            speakerPodListener.run();
        });
        // The order in which they are read. Gossip needs the speakers' Pods and nothing else; then what is few, at last
        // what is many.
        this.speakerPodCache = scope.speakers().map(labels -> {
            Selection<Pod> speakers = Selection.in(scope.namespace(), Pod.class).with(labels);
            return informers.add(speakers, counted(metrics, speakerPods::accept));
        });
        ObjectCache<IPAddressPool> pools = informers.add(
                Selection.in(scope.namespace(), IPAddressPool.class), counted(metrics, this::configChanged));
        ObjectCache<L2Advertisement> advertisements = informers.add(
                Selection.in(scope.namespace(), L2Advertisement.class), counted(metrics, this::configChanged));
        this.config = new ConfigKeeper(pools, advertisements, metrics, meaning -> {
            configListener.accept(meaning);
            follower.ifPresent(ClusterFollower::clusterChanged);
        });
        informers.add(Selection.everywhere(Node.class), counted(metrics, change -> {
            revisions.observe(change);
            nodes.accept(change);
        }));
        informers.add(Selection.everywhere(EndpointSlice.class), counted(metrics, change -> {
            revisions.observe(change);
            endpoints.accept(change);
        }));
        this.services = informers.add(
                Selection.everywhere(Service.class), Service::keepForAnnouncing, counted(metrics, change -> {
                    revisions.accept(change);
                    serviceChanged(change.key());
                }));
    }

    /** Begins to read; returns at once, also when the API server is not there yet. */
    public void start() {
        members.ifPresent(PodMembers::start);
        informers.start(this::nodesChanged);
    }

    private void nodesChanged() {
        inbox.clusterChanged();
        nodeListener.run();
        follower.ifPresent(ClusterFollower::clusterChanged);
    }

    /** From now on it is told of changes too, and {@link #awaitReplacement} works without gossip as well. Once, on any thread. */
    public void follow(ClusterFollower other) {
        follower = Optional.of(other);
        if (speakerPodCache.isEmpty() && !scope.ownPod().isEmpty()) {
            ownPodCache = Optional.of(
                    ownPodInformer.add(Selection.one(scope.namespace(), scope.ownPod(), Pod.class), _ -> {}));
            ownPodInformer.start();
        }
    }

    /** {@link ClusterFollower#mayAnnounce} has other answers now. Any thread. */
    public void followerChanged() {
        inbox.clusterChanged();
    }

    @Override
    public boolean isAnnouncedOtherwise(String pool) {
        return follower.filter(other -> other.mayAnnounce(pool)).isPresent();
    }

    /** Whether all Services and nodes have been read, and {@link #configInUse} comes from the cluster. Any thread. */
    public boolean isConfigRead() {
        return informers.synced() && config.isRead();
    }

    /** The Node that this speaker runs on; empty when it is not known, or deleted. Any thread. */
    public Optional<NodeView> ownNode() {
        return nodes.own();
    }

    @Override
    public boolean isRead() {
        return informers.synced() && members.map(PodMembers::isSettled).orElse(true);
    }

    // Until all is read nothing can be decided, and then everything is looked at. Thousands of turns would be for
    // nothing.
    private void serviceChanged(String service) {
        if (informers.synced()) {
            inbox.serviceChanged(service);
            follower.ifPresent(other -> other.serviceChanged(service));
        }
    }

    @Override
    public Lookup service(String service) {
        return services.get(service)
                .map(found -> filter.lookup(found, endpoints.of(service)))
                .orElseGet(() -> new Lookup.Absent("serviceDeleted"));
    }

    @Override
    public void forEachService(Consumer<String> reader) {
        services.forEach(service -> {
            if (filter.isOurs(service)) {
                reader.accept(service.key());
            }
        });
    }

    @Override
    public Revisions revisions() {
        return revisions.read();
    }

    /**
     * The speakers' Pods, this node's own included, one for each node; those of the last time while the API server is away. Empty without
     * gossip. Any thread.
     */
    @Override
    public Collection<SpeakerPod> speakerPods() {
        return speakerPods.all();
    }

    /** Whether the speakers' Pods have been read once; nothing else need have been. Always false without gossip. */
    public boolean speakerPodsRead() {
        return speakerPodCache.map(ObjectCache::synced).orElse(false);
    }

    /**
     * Says who else wants to hear of a change of {@link #speakerPods}; the {@link Inbox} always does. To be called before {@link #start}.
     *
     * @param listener runs on the client's callback thread; must not block
     */
    public void onSpeakerPods(Runnable listener) {
        speakerPodListener = listener;
    }

    /** Says who knows the members without gossip; otherwise every node counts. To be called before {@link #start}. */
    public void membersBy(PodMembers source) {
        members = Optional.of(source);
    }

    /**
     * Says who else wants to know what the pools and advertisements mean. To be called before {@link #start}.
     *
     * @param listener runs on the announcer's loop thread; must not block
     */
    public void onConfig(Consumer<ParsedConfig> listener) {
        configListener = listener;
    }

    /** The uid of the Pod that this speaker runs in, if it is one of {@link #speakerPods}. Any thread. */
    public Optional<String> ownPodUid() {
        return ownPod().map(pod -> pod.getMetadata().getUid());
    }

    /** The uid of the Node that this speaker runs on, if it is known. Any thread. */
    public Optional<String> ownNodeUid() {
        return nodes.ownUid();
    }

    private Optional<Pod> ownPod() {
        return speakerPodCache
                .or(() -> ownPodCache)
                .flatMap(cache -> cache.get(scope.namespace() + "/" + scope.ownPod()));
    }

    /**
     * Whether another speaker will follow this one on its node: the Pod is being deleted, and the node is not being emptied. Waits for the watch, which may be a moment
     * later than the signal that ends this process; without an API server the answer is no.
     */
    public boolean awaitReplacement(long millis) {
        // Looks are counted, not time: while a CPU quota stops this process, the watch gets nowhere either.
        long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
        long end = System.nanoTime() + 3 * nanos;
        for (long looks = nanos / LOOK_NANOS; looks > 0 && !isReplaced() && System.nanoTime() - end < 0; looks--) {
            LockSupport.parkNanos(this, LOOK_NANOS);
        }
        return isReplaced();
    }

    private boolean isReplaced() {
        return ownPod().filter(pod -> pod.getMetadata().getDeletionTimestamp() != null)
                        .isPresent()
                && nodes.isUp(scope.node()) // not while it shuts down
                && nodes.own().filter(own -> !own.unschedulable()).isPresent();
    }

    @Override
    public Collection<NodeView> nodes() {
        return nodes.all();
    }

    @Override
    public long revision() {
        return revisions.newest();
    }

    @Override
    public boolean isReady(String node) {
        return nodes.isUp(node);
    }

    @Override
    public void node(String reason, String message) {
        warnNode(reason, message);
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

    /** The names of {@link #nodes}; none before everything has been read, because some of them would look like all. Any thread. */
    public Collection<String> nodeNames() {
        return informers.synced() ? nodes.names() : List.of();
    }

    /** Whether there is a node of this name, and Kubernetes hears from it. Any thread. */
    public boolean isNodeUp(String name) {
        return nodes.isUp(name);
    }

    /** As {@link #onSpeakerPods}, for {@link #nodeNames}. */
    public void onNodes(Runnable listener) {
        nodeListener = listener;
    }

    /** The configuration that the announcer works with. Any thread, whereas {@link #config} is the announcer's. */
    public Config configInUse() {
        return config.last();
    }

    /** Warns on the Pod that this speaker runs in; nothing happens when its name is not known. */
    public void warnOwnPod(String reason, String message) {
        if (!scope.ownPod().isEmpty()) {
            ObjectRef pod = ownPod().map(ObjectRef::of)
                    .orElse(new ObjectRef("v1", "Pod", scope.namespace(), scope.ownPod(), "", ""));
            events.record(pod, EventRecorder.Type.WARNING, reason, message);
        }
    }

    /** Warns on the Node that this speaker runs on, so that {@code kubectl describe node} shows it. Any thread; returns at once. */
    public void warnNode(String reason, String message) {
        events.record(ObjectRef.node(scope.node()), EventRecorder.Type.WARNING, reason, message);
    }

    @Override
    public void normal(String service, String reason, String message, Map<String, String> annotations) {
        record(service, EventRecorder.Type.NORMAL, reason, message, annotations);
    }

    @Override
    public void warning(String service, String reason, String message) {
        record(service, EventRecorder.Type.WARNING, reason, message, Map.of());
    }

    @Override
    public void speaker(String reason, String message) {
        warnOwnPod(reason, message);
    }

    @Override
    public void close() {
        members.ifPresent(PodMembers::close);
        informers.close();
        ownPodInformer.close();
    }

    // A Service that is gone meanwhile needs no Event.
    private void record(
            String service, EventRecorder.Type type, String reason, String message, Map<String, String> annotations) {
        services.get(service)
                .ifPresent(found -> events.record(ObjectRef.of(found), type, reason, message, annotations));
    }

    // The controller writes a pool's status with every Service that gets an address; all Services would be elected on
    // anew.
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
