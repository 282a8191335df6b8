package dev.metallbj.controller.diagnosis.check;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpFamily;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.diagnosis.model.BgpModel.Obstacle;
import dev.metallbj.controller.diagnosis.problem.Cause;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.ProblemCode;
import dev.metallbj.controller.diagnosis.problem.SuggestedCommand;
import dev.metallbj.controller.diagnosis.snapshot.BgpState;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Route;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot.NodeInfo;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that BGP sessions are up and that advertisements have peers, and explains missing routes. */
final class BgpChecks {
    /** The time for the speakers to try a new peer and report the result. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(30);

    private static final int MAX_REASONS = 3;

    static final String RESTART_WARNING =
            "Changing a BGPPeer can restart its working sessions, which withdraws their routes briefly";

    private BgpChecks() {}

    static void run(CheckContext context) {
        BgpState bgp = context.snapshot.bgp();
        boolean isComplete = context.snapshot.onDemand().knows(DataGap.Topic.BGP);
        context.bgp.sessionsByPeer().forEach((peer, sessions) -> {
            sessionDown(context, peer).ifPresent(context::add);
            BgpState.PeerInfo info = bgp.peers().get(peer);
            // MetalLB's speakers may have sessions without reporting them.
            if (sessions.isEmpty()
                    && isComplete
                    && context.snapshot.knowsElectionInputs()
                    && context.metalLbNodes.isEmpty()
                    && (info == null || context.hasLasted(info.created(), CONNECT_TIMEOUT))
                    && !context.awaitsRestart()) {
                String text = "No speaker has a session with BGPPeer \"" + peer + "\"";
                context.add(Cause.warning(ProblemCode.NO_SESSION, ObjectName.peer(peer), text)
                        .fix("check that spec.nodeSelectors selects a node, and that BGP is enabled in the speakers"));
            }
        });
        if (isComplete) {
            noPeer(bgp, bgp.advertisements()).forEach(context::add);
        }
    }

    private static Optional<Cause> sessionDown(CheckContext context, String peer) {
        List<Session> sessions = context.bgp.sessionsByPeer().getOrDefault(peer, List.of());
        Map<String, List<String>> byReason = new LinkedHashMap<>();
        int down = 0;
        for (Session session : sessions) {
            boolean hasFailed = !session.reason().isEmpty();
            if (!session.isUp() && (hasFailed || context.hasLasted(session.since(), CONNECT_TIMEOUT))) {
                String reason = hasFailed ? session.reason() : "the session stays in state " + session.state();
                byReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(session.node());
                down++;
            }
        }
        if (down == 0) {
            return Optional.empty();
        }
        String reasons = byReason.entrySet().stream()
                .limit(MAX_REASONS)
                .map(entry -> "From " + Phrases.list(entry.getValue()) + ": " + Phrases.terminate(entry.getKey()))
                .collect(Collectors.joining(" "));
        String text = down + " of " + Phrases.count(sessions.size(), "session") + " with BGPPeer \"" + peer + "\" "
                + (down == 1 ? "is" : "are") + " down. " + reasons;
        boolean isAnyUp = sessions.stream().anyMatch(Session::isUp);
        boolean isUnused = context.snapshot.onDemand().knows(DataGap.Topic.BGP)
                && context.snapshot.bgp().advertisements().stream().noneMatch(one -> one.isFor(peer));
        String repair = "correct the BGPPeer or the router, and watch "
                + context.kubectl(SuggestedCommand.LIST_BGP_SESSIONS) + (isAnyUp ? ". " + RESTART_WARNING : "");
        String delete =
                "no BGPAdvertisement uses this peer, so delete the BGPPeer if you no longer need it. Otherwise, ";
        return Optional.of(Cause.error(ProblemCode.SESSION_DOWN, ObjectName.peer(peer), text)
                .fix(isUnused ? delete + repair : repair)
                .withLevel(isAnyUp || isUnused ? Level.WARNING : Level.ERROR));
    }

    private static List<Cause> noPeer(BgpState bgp, List<Advertisement> advertisements) {
        List<Cause> causes = new ArrayList<>();
        for (Advertisement advertisement : advertisements) {
            ObjectName about = new ObjectName("BGPAdvertisement", advertisement.name());
            Set<String> unknown = new HashSet<>(advertisement.peers());
            unknown.removeAll(bgp.peers().keySet());
            if (!unknown.isEmpty()) {
                causes.add(Cause.danglingReference(ProblemCode.NO_PEER, about, "BGPPeer", unknown)
                        .fix("correct spec.peers, or create the BGPPeer"));
            } else if (bgp.peers().isEmpty()) {
                String text = "BGPAdvertisement \"" + about.name() + "\" has no effect because there is no BGPPeer";
                causes.add(Cause.warning(ProblemCode.NO_PEER, about, text).fix("create a BGPPeer for your router"));
            }
        }
        return causes;
    }

    /** Returns a cause for each peer if nodes have routes to the Service but all of their sessions are down. */
    private static Stream<Cause> sessionsDown(CheckContext context, ServiceInfo service) {
        return context.bgp.unreachablePeers(service).stream().flatMap(peer -> sessionDown(context, peer).stream());
    }

    static Optional<Cause> noNode(ClusterSnapshot snapshot, List<Advertisement> advertisements) {
        List<List<LabelSelector>> selectors =
                advertisements.stream().map(Advertisement::nodeSelectors).toList();
        if (selectors.isEmpty() || snapshot.nodes().values().stream().anyMatch(node -> node.matchesAny(selectors))) {
            return Optional.empty();
        }
        ObjectName about =
                new ObjectName("BGPAdvertisement", advertisements.getFirst().name());
        return Optional.of(Layer2Causes.noNode(about, Phrases.bgpAdvertisements(advertisements), selectors));
    }

    /** Explains a Service that has no route. Returns empty while routes may still be on their way. */
    static Optional<Cause> whyNotAdvertised(CheckContext context, ServiceInfo service) {
        return sessionsDown(context, service)
                .findFirst()
                .or(() -> noNode(context.snapshot, context.bgp.advertisements(service)))
                .or(() -> context.reported(service, ProblemCode.ADDRESS_FAMILY_NOT_CARRIED))
                .or(() -> noRoute(context, service))
                .map(cause -> cause.withLevel(Level.ERROR));
    }

    /** Explains a Service that has routes, but none for its IP of this family. */
    static Optional<Cause> whyFamilyMissing(CheckContext context, ServiceInfo service, IpFamily family) {
        BgpState bgp = context.snapshot.bgp();
        return Route.peersOf(bgp.routesOf(service).stream()).stream()
                .filter(peer -> bgp.carries(peer, family))
                .flatMap(peer -> sessionDown(context, peer).stream())
                .findFirst()
                .or(() -> context.reported(service, ProblemCode.ADDRESS_FAMILY_NOT_CARRIED))
                .or(() -> Optional.of(Cause.error(
                                        ProblemCode.NO_ROUTE,
                                        ObjectName.pool(service.pool()),
                                        "no established BGP session carries " + family + " routes")
                                .fix("add a BGPPeer with the router's " + family
                                        + " address, or set dualStackAddressFamily: true. " + RESTART_WARNING)
                                .groupedBy(service.pool() + "/" + family))
                        .filter(_ -> context.hasPersisted(service.key())))
                .map(cause -> cause.withLevel(Level.ERROR));
    }

    /** Explains an IP whose traffic an aggregate attracts to nodes that drop it. */
    static Optional<Cause> misdirected(CheckContext context, ServiceInfo service, IpAddress ip) {
        return context.aggregates
                .find(service, ip)
                .filter(_ -> context.hasPersisted(List.of(ProblemCode.AGGREGATE_ROUTE, service.key())))
                .map(found -> {
                    Advertisement advertisement = found.source().advertisement();
                    String name = Phrases.bgpAdvertisements(List.of(advertisement));
                    String text = "The aggregate route " + found.source().prefix() + " of " + name
                            + " attracts the traffic of " + service.name() + " to "
                            + Phrases.and(found.nodes()) + ". Those connections fail, because externalTrafficPolicy is"
                            + " Local and the Service has no ready endpoint there";
                    ObjectName about = new ObjectName("BGPAdvertisement", advertisement.name());
                    return Cause.error(ProblemCode.AGGREGATE_ROUTE, about, text)
                            .fix("add a copy of " + name + " without aggregationLength and aggregationLengthV6, and"
                                    + " with serviceSelectors for the Local Services. The routers must accept one more"
                                    + " route for each of their IPs. Alternatively, set externalTrafficPolicy: Cluster,"
                                    + " which hides the clients' addresses from the Pods")
                            .withValue(ip.toString());
                });
    }

    private static Optional<Cause> noRoute(CheckContext context, ServiceInfo service) {
        ClusterSnapshot snapshot = context.snapshot;
        if (!context.hasPersisted(service.key()) || context.awaitsRestart()) {
            return Optional.empty();
        }
        TreeMap<Obstacle, List<String>> nodes = new TreeMap<>();
        for (NodeInfo node : snapshot.nodes().values()) {
            Obstacle obstacle = context.bgp.findObstacle(service, node);
            if (obstacle.compareTo(Obstacle.NO_PEER) >= 0 && context.metalLbNodes.contains(node.name())) {
                return Optional.empty(); // MetalLB may have a session and a route without reporting them.
            }
            nodes.computeIfAbsent(obstacle, _ -> new ArrayList<>()).add(node.name());
        }
        // The nodes that pass the most conditions show what is missing.
        Obstacle last = nodes.lastKey();
        // While routes change, the speakers may still be writing statuses.
        if (last == Obstacle.SESSIONS_DOWN
                || (last == Obstacle.NOT_REPORTED
                        && !context.hasLasted(snapshot.bgp().lastRouteChange(), Diagnosis.GRACE_PERIOD))) {
            return Optional.empty();
        }
        List<Cause> missingPeers = noPeer(snapshot.bgp(), context.bgp.advertisements(service));
        if (last == Obstacle.NO_PEER && !missingPeers.isEmpty()) {
            return Optional.of(missingPeers.getFirst());
        }
        String text = "no BGP route from " + Phrases.and(nodes.lastEntry().getValue()) + ": " + last.text();
        return Optional.of(Cause.error(ProblemCode.NO_ROUTE, ObjectName.pool(service.pool()), text)
                .fix(last.remedy())
                .groupedBy(service.pool() + "/" + last));
    }
}
