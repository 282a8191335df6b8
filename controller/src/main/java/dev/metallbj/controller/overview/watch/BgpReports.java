package dev.metallbj.controller.overview.watch;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.Pool;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.overview.seen.SeenBgp;
import dev.metallbj.controller.overview.seen.SeenRoute;
import dev.metallbj.controller.overview.seen.SeenSession;
import dev.metallbj.crd.bgp.BGPAdvertisement;
import dev.metallbj.crd.bgp.BGPPeer;
import dev.metallbj.crd.bgp.BGPSessionState;
import dev.metallbj.crd.bgp.StoredAdvertisement;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.kubernetes.Times;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** What is kept of BGP's objects while somebody looks. Any thread. */
final class BgpReports {
    private final ByName<BGPPeer, Instant> peers =
            new ByName<>(peer -> Times.parse(peer.getMetadata().getCreationTimestamp()));
    private final ByName<BGPAdvertisement, BGPAdvertisement> advertisements =
            new ByName<>(advertisement -> advertisement);
    private final ByName<BGPSessionState, Optional<SeenSession>> sessions = new ByName<>(BgpReports::session);
    private final ByService<RouteObject, SeenRoute> routes;
    private final List<Feed<?>> outline;
    private final Feed<?> routed;

    /** Begins a feed for a part of the page. */
    interface Watching {
        <T extends HasMetadata> Feed<T> watch(Selection<T> selection, Feed.Sink<T> sink, String part);
    }

    /** @param changed is told of each Service whose routes have changed */
    BgpReports(Watching feeds, String namespace, Consumer<ServiceKey> changed) {
        routes = new ByService<>(SeenRoute::node, changed);
        outline = List.of(
                feeds.watch(
                        Selection.in(namespace, BGPAdvertisement.class),
                        advertisements,
                        "which pools are announced by BGP"),
                feeds.watch(Selection.in(namespace, BGPPeer.class), peers, "BGP peers"),
                feeds.watch(Selection.in(namespace, BGPSessionState.class), sessions, "whether BGP sessions are up"));
        routed = feeds.watch(
                Selection.in(namespace, RouteObject.class), routes, "which nodes announce a Service by BGP");
    }

    /** Whether there may be routes that are not known here. */
    boolean lacksRoutes() {
        return routed.state() != Feed.State.READ && !advertisements.all().isEmpty();
    }

    /** As it is now; the routes are a view that goes on changing. */
    SeenBgp seen(List<Pool> pools) {
        boolean isComplete = outline.stream().allMatch(feed -> feed.state() == Feed.State.READ);
        return new SeenBgp(
                Map.copyOf(peers.all()),
                advertisements.all().values().stream()
                        .map(one -> StoredAdvertisement.read(one, pools))
                        .sorted(Comparator.comparing(Advertisement::name))
                        .toList(),
                sessions.all().values().stream()
                        .flatMap(Optional::stream)
                        .sorted(Comparator.comparing(SeenSession::peer))
                        .collect(Collectors.groupingBy(SeenSession::node)),
                routes.all(),
                isComplete);
    }

    /** Empty until its status is written, and for one of frr-k8s, which names no BGPPeer. */
    private static Optional<SeenSession> session(BGPSessionState object) {
        BGPSessionState.Status status = object.getStatus();
        Map<String, String> annotations =
                Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
        String peer = annotations.get(BGPSessionState.PEER_ANNOTATION);
        if (status == null || peer == null) {
            return Optional.empty();
        }
        String count = annotations.getOrDefault(BGPSessionState.ROUTES_ANNOTATION, "");
        return Optional.of(new SeenSession(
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
}
