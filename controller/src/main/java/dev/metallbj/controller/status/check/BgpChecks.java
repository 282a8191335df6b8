package dev.metallbj.controller.status.check;

import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.status.model.BgpModel.Obstacle;
import dev.metallbj.controller.status.problem.Cause;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.ObjectName;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.ProblemCode;
import dev.metallbj.controller.status.snapshot.BgpState;
import dev.metallbj.controller.status.snapshot.BgpState.Session;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.DataGap;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks that BGP sessions are up and that advertisements have peers, and explains missing routes. */
final class BgpChecks {
    /** By then, the speakers have tried a new peer and reported the result. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_REASONS = 3;

    private BgpChecks() {}

    static void run(CheckContext context) {
        BgpState bgp = context.snapshot.onDemand().bgp();
        boolean isComplete = context.snapshot.onDemand().knows(DataGap.Topic.BGP);
        context.bgp.sessionsByPeer().forEach((peer, sessions) -> {
            sessionDown(context, peer).ifPresent(context::add);
            if (sessions.isEmpty()
                    && isComplete
                    && !context.nodes.isAnyRestarting()
                    && context.snapshot.hasElapsed(bgp.peers().getOrDefault(peer, Instant.EPOCH), CONNECT_TIMEOUT)) {
                context.add(Cause.warning(
                        ProblemCode.NO_SESSION,
                        ObjectName.peer(peer),
                        "No speaker has a session with BGPPeer \"" + peer + "\"",
                        "check that spec.nodeSelectors selects a node, and that the speakers do not run with --bgp=false: "
                                + context.kubectl("describe bgppeer " + peer)));
            }
        });
        if (isComplete) {
            bgp.advertisements()
                    .forEach(advertisement -> noPeer(bgp, advertisement).ifPresent(context::add));
        }
    }

    private static Optional<Cause> sessionDown(CheckContext context, String peer) {
        List<Session> sessions = context.bgp.sessionsByPeer().getOrDefault(peer, List.of());
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        for (Session session : sessions) {
            if (!session.isUp()
                    && (!session.reason().isEmpty() || context.snapshot.hasElapsed(session.since(), CONNECT_TIMEOUT))) {
                byReason.computeIfAbsent(
                                session.reason().isEmpty()
                                        ? "the session stays in state " + session.state()
                                        : session.reason(),
                                _ -> new ArrayList<>())
                        .add(session.node());
            }
        }
        int down = byReason.values().stream().mapToInt(List::size).sum();
        if (down == 0) {
            return Optional.empty();
        }
        String reasons = byReason.entrySet().stream()
                .limit(MAX_REASONS)
                .map(entry -> "From " + Phrases.list(entry.getValue()) + ": " + Phrases.terminate(entry.getKey()))
                .collect(Collectors.joining(" "));
        return Optional.of(Cause.error(
                        ProblemCode.SESSION_DOWN,
                        ObjectName.peer(peer),
                        down + " of " + Phrases.count(sessions.size(), "session") + " with BGPPeer \"" + peer + "\" "
                                + (down == 1 ? "is" : "are") + " down. " + reasons,
                        "correct the BGPPeer or the router; the speakers retry automatically. To list all sessions, run "
                                + context.kubectl("get bgpsessionstates"))
                .withLevel(sessions.stream().anyMatch(Session::isUp) ? Level.WARNING : Level.ERROR));
    }

    private static Optional<Cause> noPeer(BgpState bgp, Advertisement advertisement) {
        List<String> unknown = advertisement.peers().stream()
                .filter(peer -> !bgp.peers().containsKey(peer))
                .sorted()
                .toList();
        if (unknown.isEmpty() && !bgp.peers().isEmpty()) {
            return Optional.empty();
        }
        String name = "BGPAdvertisement \"" + advertisement.name() + "\"";
        return Optional.of(Cause.warning(
                        ProblemCode.NO_PEER,
                        new ObjectName("BGPAdvertisement", advertisement.name()),
                        unknown.isEmpty()
                                ? name + " has no effect because there is no BGPPeer"
                                : name + " names " + Phrases.objects("BGPPeer", unknown) + ", which "
                                        + (unknown.size() == 1 ? "does" : "do") + " not exist",
                        unknown.isEmpty()
                                ? "create a BGPPeer for your router"
                                : "correct spec.peers, or create the BGPPeer")
                .withValue(String.join(",", unknown)));
    }

    /** Returns a cause for each peer if nodes have routes to the Service but all of their sessions are down. */
    static List<Cause> sessionsDown(CheckContext context, ServiceInfo service) {
        return context.bgp.unreachablePeers(service).stream()
                .flatMap(peer -> sessionDown(context, peer).stream())
                .toList();
    }

    static Optional<Cause> noNode(ClusterSnapshot snapshot, String pool, List<Advertisement> advertisements) {
        boolean isSelected = snapshot.nodes().values().stream()
                .anyMatch(node -> advertisements.stream()
                        .anyMatch(advertisement -> LabelSelector.anyOrNone(
                                advertisement.nodeSelectors(), node.view().labels())));
        return isSelected || advertisements.isEmpty()
                ? Optional.empty()
                : Optional.of(Layer2Causes.noNode(
                        pool,
                        Phrases.objects(
                                "BGPAdvertisement",
                                advertisements.stream().map(Advertisement::name).toList()),
                        advertisements.stream()
                                .flatMap(advertisement -> advertisement.nodeSelectors().stream())
                                .toList()));
    }

    /** Explains a Service that only BGP could announce. Returns empty while routes may still be on their way. */
    static Optional<Cause> whyNotAdvertised(CheckContext context, ServiceInfo service) {
        List<Advertisement> advertisements = context.bgp.advertisements(service);
        Optional<Cause> certain = sessionsDown(context, service).stream()
                .findFirst()
                .or(() -> noNode(context.snapshot, service.pool(), advertisements))
                .or(() -> context.causesFor(service).stream()
                        .filter(cause -> cause.code() == ProblemCode.ADDRESS_FAMILY_NOT_CARRIED)
                        .findFirst());
        if (certain.isPresent()) {
            return certain.map(cause -> cause.withLevel(Level.ERROR));
        }
        if (!context.hasPersisted(service.key()) || context.nodes.isAnyRestarting()) {
            return Optional.empty();
        }
        TreeMap<Obstacle, List<String>> nodes = new TreeMap<>();
        context.snapshot
                .nodes()
                .values()
                .forEach(node -> nodes.computeIfAbsent(context.bgp.obstacle(service, node), _ -> new ArrayList<>())
                        .add(node.name()));
        // The nodes that pass the most conditions show what is missing.
        Obstacle last = nodes.lastKey();
        boolean isInProgress = last == Obstacle.SESSIONS_DOWN
                || (last == Obstacle.NOT_REPORTED
                        && !context.snapshot.hasElapsed(
                                context.snapshot.onDemand().bgp().lastRouteChange(), Diagnosis.GRACE_PERIOD));
        if (isInProgress) {
            return Optional.empty();
        }
        Optional<Cause> missingPeer = last != Obstacle.NO_PEER
                ? Optional.empty()
                : advertisements.stream()
                        .flatMap(advertisement ->
                                noPeer(context.snapshot.onDemand().bgp(), advertisement).stream())
                        .findFirst();
        return Optional.of(missingPeer
                .map(cause -> cause.withLevel(Level.ERROR))
                .orElseGet(() -> Cause.error(
                                ProblemCode.NO_ROUTE,
                                ObjectName.pool(service.pool()),
                                "no BGP route from "
                                        + Phrases.and(nodes.lastEntry().getValue()) + ": " + last.text(),
                                last.remedy())
                        .groupedBy(service.pool() + "/" + last.name().toLowerCase(Locale.ROOT))));
    }
}
