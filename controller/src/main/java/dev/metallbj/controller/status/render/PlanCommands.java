package dev.metallbj.controller.status.render;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.home.choice.Candidates;
import dev.metallbj.controller.home.choice.HomeTable;
import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.model.ElectionModel;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.ServiceInfo;
import dev.metallbj.election.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The commands {@code what-if}, {@code move} and {@code spread}. They predict moves, and change nothing. */
public final class PlanCommands {
    private PlanCommands() {}

    /** The data of {@code what-if}: the node's layer 2 Services, and those that it advertises over BGP. */
    public record WhatIf(String node, List<Successors> moves, List<RemainingRoutes> routes) {}

    /** The node that would announce a Service after a drain and after a failure; empty if there would be none. */
    public record Successors(String service, List<String> addresses, String drained, String dead) {}

    /** The nodes to which routers would send a Service's traffic after a drain and after a failure. */
    public record RemainingRoutes(String service, List<String> addresses, List<String> drained, List<String> dead) {}

    /** A Service that would move. {@code from} is empty if it is not announced now. */
    public record PlannedMove(String service, List<String> addresses, String from, String to) {
        List<String> cells() {
            return List.of(service, String.join(",", addresses), from.isEmpty() ? "-" : from, to);
        }
    }

    public static Response whatIf(Diagnosis diagnosis, String node) throws RequestException {
        DetailsCommands.requireNode(diagnosis, node);
        ElectionModel drained = diagnosis.election().ifDrained(node);
        ElectionModel dead = diagnosis.election().ifDead(node);
        List<Successors> moves = new ArrayList<>();
        List<RemainingRoutes> routes = new ArrayList<>();
        for (ServiceStatus status : diagnosis.services()) {
            ServiceInfo service = status.service();
            if (status.node().equals(node)) {
                moves.add(new Successors(
                        service.key().toString(),
                        service.addresses(),
                        drained.decide(service).winnerIfAny().orElse(""),
                        dead.decide(service).winnerIfAny().orElse("")));
            }
            if (status.routingNodes().contains(node)) {
                List<String> others = status.routingNodes().stream()
                        .filter(other -> !other.equals(node))
                        .toList();
                // A cordoned node keeps its route at the lowest preference, unless the route needs a local endpoint.
                routes.add(new RemainingRoutes(
                        service.key().toString(),
                        service.addresses(),
                        others.isEmpty() && !service.isLocal() ? List.of(node) : others,
                        others));
            }
        }
        long stranded = moves.stream()
                .filter(move -> move.drained().isEmpty() || move.dead().isEmpty())
                .count();
        long unrouted = routes.stream().filter(route -> route.dead().isEmpty()).count();
        List<Block> text = new ArrayList<>();
        if (!diagnosis.knowsAnnouncements()) {
            text.add(new Block.Line(Level.UNKNOWN, "The result is incomplete because the announcements are unknown."));
        } else if (moves.isEmpty() && routes.isEmpty()) {
            text.add(new Block.Line(Level.OK, "Nothing would move: " + node + " announces no IPs."));
        }
        if (!moves.isEmpty()) {
            text.add(outcome(Phrases.count(moves.size(), "Service") + " would move", stranded, "eligible node"));
            text.add(Block.Table.of(
                    "SERVICE,IP,IF DRAINED,IF DEAD",
                    moves,
                    move -> List.of(
                            move.service(),
                            String.join(",", move.addresses()),
                            orNone(move.drained()),
                            orNone(move.dead()))));
        }
        if (!routes.isEmpty()) {
            text.add(outcome(
                    Phrases.count(routes.size(), "Service") + " would lose the BGP route through " + node,
                    unrouted,
                    "other route"));
            text.add(Block.Table.of(
                    "SERVICE,IP,ROUTED IF DRAINED,IF DEAD",
                    routes,
                    route -> List.of(
                            route.service(),
                            String.join(",", route.addresses()),
                            orNone(Phrases.list(route.drained())),
                            orNone(Phrases.list(route.dead())))));
        }
        return new Response(
                stranded + unrouted > 0 || !diagnosis.knowsAnnouncements(), new WhatIf(node, moves, routes), text);
    }

    private static Block outcome(String text, long lost, String what) {
        return lost == 0
                ? new Block.Line(Level.OK, text + ".")
                : new Block.Line(Level.ERROR, text + "; " + Phrases.number(lost) + " would have no " + what + ".");
    }

    private static String orNone(String nodes) {
        return nodes.isEmpty() ? "none" : nodes;
    }

    /**
     * Checks that a Service can move to a node, and returns the kubectl arguments that move it.
     *
     * @param asPlan whether the text lists the Services that would move instead
     */
    public static Response move(Diagnosis diagnosis, ServiceKey key, String node, boolean asPlan)
            throws RequestException {
        ServiceInfo service = DetailsCommands.requireService(diagnosis, key).service();
        DetailsCommands.requireNode(diagnosis, node);
        Optional<String> obstacle = obstacle(diagnosis, service, node);
        if (obstacle.isPresent()) {
            return new Response(
                    true,
                    List.of(),
                    List.of(new Block.Line(Level.ERROR, key + " cannot move to " + node + ": " + obstacle.get())));
        }
        List<String> command = List.of("annotate service " + key.name() + " -n " + key.namespace() + " --overwrite "
                + HomeNode.ANNOTATION + "=" + node);
        return new Response(
                false, command, List.of(asPlan ? plan(moves(diagnosis, service, node)) : new Block.Plain(command)));
    }

    private static Optional<String> obstacle(Diagnosis diagnosis, ServiceInfo service, String node) {
        if (service.addresses().isEmpty()) {
            return Optional.of("it has no IP yet");
        }
        if (diagnosis.bgp().isOnlyProtocol(service)) {
            return Optional.of("it uses only BGP, where the routers choose the node");
        }
        return diagnosis.election().excluded(service).stream()
                .filter(excluded -> excluded.nodes().contains(node))
                .map(excluded -> excluded.rule().toString())
                .findFirst()
                .or(() -> switch (diagnosis.election().decideWithHome(service, node)) {
                    case Decision.Announce decision when decision.winner().equals(node) -> Optional.empty();
                    case Decision.Announce decision ->
                        Optional.of(
                                diagnosis.election().rules().homes()
                                        ? "other election rules take precedence, and they prefer " + decision.winner()
                                        : "the rule set in use does not support home nodes");
                    // The new home takes effect when the Service has endpoints or an advertisement.
                    case Decision.Nobody _ -> Optional.empty();
                });
    }

    /**
     * Predicts the moves after a new home node is requested for each Service, in name order, by running the controller's
     * own choice of home nodes.
     *
     * @param namespace empty for all namespaces
     */
    public static Response spread(Diagnosis diagnosis, String namespace, boolean asPlan) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        if (snapshot.announcers().isEmpty() || !diagnosis.knowsAnnouncements()) {
            return new Response(
                    true,
                    new Response.Items<>(List.of()),
                    List.of(new Block.Line(
                            Level.ERROR,
                            "Cannot predict the moves because the nodes or the announcements are unknown.")));
        }
        Candidates candidates =
                new Candidates(snapshot.config().pools(), snapshot.announcers().get());
        List<ServiceInfo> services = snapshot.services().stream()
                .filter(service -> service.home().isPresent() && !service.ips().isEmpty())
                .toList();
        HomeTable homes = new HomeTable();
        services.forEach(
                service -> homes.put(service.ips(), service.home().orElseThrow().name()));
        Map<String, PlannedMove> moves = new TreeMap<>();
        for (ServiceInfo service : services) {
            if (namespace.isEmpty() || service.key().namespace().equals(namespace)) {
                Optional<String> present = homes.of(service.ips());
                homes.fewest(candidates.of(service.pool(), service.labels()), service.ips(), present)
                        .ifPresent(home -> {
                            homes.put(service.ips(), home);
                            diagnosis
                                    .election()
                                    .sharing(service)
                                    .forEach(sharer -> moves.remove(sharer.key().toString()));
                            moves(diagnosis, service, home).forEach(move -> moves.put(move.service(), move));
                        });
            }
        }
        List<PlannedMove> plan = List.copyOf(moves.values());
        Block text = asPlan
                ? plan(plan)
                : plan.isEmpty()
                        ? new Block.Line(Level.OK, "No IP would move.")
                        : Block.Table.of("SERVICE,IP,FROM,TO", plan, PlannedMove::cells);
        return new Response(false, new Response.Items<>(plan), List.of(text));
    }

    /** Returns the Services that change their node if the IPs of this Service get the given home node. */
    private static List<PlannedMove> moves(Diagnosis diagnosis, ServiceInfo service, String home) {
        String target =
                diagnosis.election().decideWithHome(service, home).winnerIfAny().orElse("");
        return diagnosis.election().sharing(service).stream()
                .map(sharer -> new PlannedMove(
                        sharer.key().toString(),
                        sharer.addresses(),
                        diagnosis.service(sharer.key()).map(ServiceStatus::node).orElse(""),
                        target))
                .filter(move -> !target.isEmpty() && !move.from().equals(target))
                .toList();
    }

    private static Block plan(List<PlannedMove> moves) {
        return new Block.Plain(Response.lazily(moves, move -> String.join(" ", move.cells())));
    }
}
