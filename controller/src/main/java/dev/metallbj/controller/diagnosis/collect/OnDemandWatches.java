package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.diagnosis.snapshot.IpChange;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState;
import dev.metallbj.controller.diagnosis.snapshot.OnDemandState.Announcement;
import dev.metallbj.crd.ConfigurationState;
import dev.metallbj.crd.L2Advertisement;
import dev.metallbj.crd.ServiceL2Status;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.BgpParser;
import dev.metallbj.crd.bgp.ServiceBGPStatus;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Pod;
import dev.metallbj.runtime.kubernetes.model.Times;
import dev.metallbj.runtime.thread.WorkThreads;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

/**
 * Watches Service statuses, BGP objects, Events and endpoints from construction until {@link #close}, as far as the controller's
 * RBAC permissions allow. Any thread.
 */
public final class OnDemandWatches implements AutoCloseable {
    /** As for the other facts that are polled while a user is watching. */
    private static final Duration REVIEW_INTERVAL = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final InstallationPoller poller;
    private final EndpointWatch endpoints;
    private final ScheduledExecutorService thread = WorkThreads.scheduledOnDemand("status-lists");
    private final CountDownLatch listed = new CountDownLatch(1);
    private final AtomicLong changes = new AtomicLong();
    private final Map<ResourceFeed<?>, Topic> feeds = new LinkedHashMap<>();
    private final Set<DataGap> denied = new CopyOnWriteArraySet<>();

    private final ServiceIndex<ServiceL2Status, Announcement> announcements = ServiceIndex.ofAnnouncements();
    private final ServiceIndex<ServiceBGPStatus, Route> routes = ServiceIndex.ofRoutes();
    private final ObjectIndex<BGPPeer, BgpState.PeerInfo> peers = new ObjectIndex<>(OnDemandWatches::peer);
    private final ObjectIndex<BGPAdvertisement, BGPAdvertisement> advertisements = new ObjectIndex<>(object -> object);
    private final ObjectIndex<BGPSessionState, Optional<Session>> sessions =
            new ObjectIndex<>(OnDemandWatches::session);
    private final EventHistory events = new EventHistory();
    private final ResourceFeed<?> routeFeed;

    /** Starts the RBAC reviews, the watches and the poller. Does not block. */
    public OnDemandWatches(
            KubernetesClient client,
            String namespace,
            WatchPermissions permissions,
            InstallationPoller poller,
            EndpointWatch endpoints) {
        this.client = client;
        this.poller = poller;
        this.endpoints = endpoints;
        poller.start(changes::incrementAndGet);
        review(permissions, "watch", Selection.everywhere(Node.class), Topic.NODES);
        review(permissions, "watch", Selection.in(namespace, Pod.class), Topic.SPEAKER_PODS);
        review(permissions, "watch", Selection.in(namespace, L2Advertisement.class), Topic.ADVERTISEMENTS);
        review(permissions, "watch", Selection.in(namespace, ConfigurationState.class), Topic.SPEAKER_REPORTS);
        review(permissions, "list", EndpointWatch.SLICES, Topic.ENDPOINTS);
        watch(Selection.in(namespace, BGPAdvertisement.class), advertisements, Topic.BGP);
        watch(Selection.in(namespace, BGPPeer.class), peers, Topic.BGP);
        watch(Selection.in(namespace, BGPSessionState.class), sessions, Topic.BGP);
        routeFeed = watch(Selection.in(namespace, ServiceBGPStatus.class), routes, Topic.BGP);
        watch(Selection.in(namespace, ServiceL2Status.class), announcements, Topic.ANNOUNCEMENTS);
        watch(Selection.everywhere(SlimEvent.class).where("source", "metallb-speaker"), events, Topic.EVENTS);
        watch(Selection.everywhere(SlimEvent.class).where("reason", IpChange.REASON), events, Topic.EVENTS);
        thread.execute(this::watchEndpoints);
    }

    /** Runs after the other lists, which matter more and should not share the CPU limit with this one. */
    private synchronized void watchEndpoints() {
        if (!thread.isShutdown()) {
            endpoints.retain(this);
        }
        listed.countDown();
    }

    /** Reports a permission as missing until it has been granted, and the watch that needs it has started. */
    private void review(WatchPermissions permissions, String verb, Selection<?> selection, Topic topic) {
        DataGap gap = new DataGap(topic, WatchPermissions.describe(verb, selection));
        thread.execute(() -> {
            try {
                boolean isMissing = permissions.isAwaited(verb, selection) || !permissions.isAllowed(verb, selection);
                if (isMissing ? denied.add(gap) : denied.remove(gap)) {
                    changes.incrementAndGet();
                }
            } catch (IOException | KubernetesClientException e) {
                // The API server is unreachable. The feeds fail too, and report their data as missing.
            }
            if (denied.contains(gap)) {
                var _ = thread.schedule(
                        () -> review(permissions, verb, selection, topic),
                        REVIEW_INTERVAL.toNanos(),
                        TimeUnit.NANOSECONDS);
            }
        });
    }

    private <T extends HasMetadata> ResourceFeed<T> watch(
            Selection<T> selection, ResourceFeed.Sink<T> sink, Topic topic) {
        ResourceFeed<T> feed = new ResourceFeed<>(client, selection, sink, thread, changes::incrementAndGet);
        feeds.put(feed, topic);
        feed.start();
        return feed;
    }

    /** Waits until every list and the first poll have succeeded or failed, or until the timeout. */
    public void awaitLoaded(Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        var _ = listed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        endpoints.awaitFirstList(deadline - System.nanoTime());
        poller.awaitFirstPoll(deadline - System.nanoTime());
    }

    /** Returns a number that stays the same until the state changes. */
    public long version() {
        return changes.get() + endpoints.version();
    }

    /** Returns the current state. To save memory, its per-Service data are live views. */
    public OnDemandState state(List<Pool> pools) {
        // Gaps first: a list that completes in between must not make partial data look complete.
        List<DataGap> gaps = gaps();
        BgpState bgp = new BgpState(
                Map.copyOf(peers.all()),
                advertisements.all().values().stream()
                        .map(object -> BgpParser.readLeniently(object, pools))
                        .sorted(Comparator.comparing(Advertisement::name))
                        .toList(),
                sessions.all().values().stream()
                        .flatMap(Optional::stream)
                        .sorted(Comparator.comparing(Session::peer))
                        .collect(Collectors.groupingBy(Session::node)),
                routes.all(),
                routes.lastPut());
        return new OnDemandState(true, announcements.all(), endpoints::get, bgp, events.all(), poller.latest(), gaps);
    }

    private List<DataGap> gaps() {
        Set<DataGap> gaps = new LinkedHashSet<>(denied);
        gaps.addAll(poller.latest().gaps());
        boolean usesBgp = !advertisements.all().isEmpty() || !peers.all().isEmpty();
        feeds.forEach((feed, topic) -> {
            ResourceFeed.State state = feed.state();
            // A cluster that does not use BGP need not have its CRDs.
            boolean isUnused = state == ResourceFeed.State.NO_SUCH_KIND && topic == Topic.BGP && !usesBgp;
            if (state != ResourceFeed.State.SYNCED && !isUnused) {
                gaps.add(new DataGap(topic, state == ResourceFeed.State.FORBIDDEN ? feed.permission() : ""));
            }
        });
        if (!endpoints.isLoaded() && denied.stream().noneMatch(gap -> gap.topic() == Topic.ENDPOINTS)) {
            gaps.add(DataGap.LOADING_ENDPOINTS);
        }
        if (usesBgp && routeFeed.state() != ResourceFeed.State.SYNCED) {
            gaps.add(new DataGap(Topic.ANNOUNCEMENTS, ""));
        }
        return List.copyOf(gaps);
    }

    private static BgpState.PeerInfo peer(BGPPeer object) {
        Set<IpFamily> families = Optional.ofNullable(object.getSpec())
                .filter(spec -> !spec.dualStackAddressFamily())
                .flatMap(spec -> IpAddress.tryParse(spec.peerAddress()))
                .map(address -> Set.of(address.family()))
                .orElseGet(() -> Set.of(IpFamily.values()));
        return new BgpState.PeerInfo(Times.parse(object.getMetadata().getCreationTimestamp()), families);
    }

    /** Returns empty until the status is written, and for an frr-k8s object, which names no BGPPeer. */
    private static Optional<Session> session(BGPSessionState object) {
        BGPSessionState.Status status = object.getStatus();
        Map<String, String> annotations =
                Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
        String peer = annotations.get(BGPSessionState.PEER_ANNOTATION);
        if (status == null || peer == null) {
            return Optional.empty();
        }
        String count = annotations.getOrDefault(BGPSessionState.ROUTES_ANNOTATION, "");
        return Optional.of(new Session(
                status.node(),
                peer,
                IpAddress.tryParse(status.peer().replace('-', ':'))
                        .map(IpAddress::toString)
                        .orElse(status.peer()),
                status.bgpStatus(),
                status.bfdStatus().equals("N/A") ? "" : status.bfdStatus(),
                count.matches("[0-9]{1,18}") ? Long.parseLong(count) : 0,
                Times.parse(annotations.getOrDefault(
                        BGPSessionState.SINCE_ANNOTATION, object.getMetadata().getCreationTimestamp())),
                annotations.getOrDefault(BGPSessionState.REASON_ANNOTATION, "")));
    }

    @Override
    public synchronized void close() {
        poller.close();
        feeds.keySet().forEach(ResourceFeed::close);
        thread.shutdownNow();
        endpoints.release(this);
    }
}
