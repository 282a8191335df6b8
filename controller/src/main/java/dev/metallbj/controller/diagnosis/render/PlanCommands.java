package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.config.HomeNode;
import dev.metallbj.controller.allocator.ServiceKey;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.model.ElectionModel;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.ServiceInfo;
import dev.metallbj.controller.placement.choice.HomeCandidates;
import dev.metallbj.controller.placement.choice.HomeTable;
import dev.metallbj.election.Decision;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The commands {@code what-if}, {@code move} and {@code spread}. They predict moves, and change nothing. */
public final class PlanCommands {
    private PlanCommands() {}

    /** The data of {@code what-if}: the node's layer 2 Services, and those that it advertises over BGP. */
    record WhatIf(String node, List<Outcome<String>> moves, List<Outcome<List<String>>> routes) {}

    /** The node or nodes that would get a Service's traffic after a drain and after a failure; empty if none would. */
    record Outcome<T>(String service, List<String> addresses, T drained, T dead) {}

    /** A Service that would move. {@code from} is empty if it is not announced now. */
    record Move(String service, List<String> addresses, String from, String to) {}

    public static Response whatIf(Diagnosis diagnosis, String node) throws RequestException {
        RequestException.require("node", node, diagnosis.snapshot().nodes().keySet());
        ElectionModel drained = diagnosis.election().ifDrained(node);
        ElectionModel dead = diagnosis.election().ifDead(node);
        WhatIf result = new WhatIf(node, new ArrayList<>(), new ArrayList<>());
        for (ServiceStatus status : diagnosis.services()) {
            ServiceInfo service = status.service();
            if (status.node().equals(node)) {
                String ifDrained = drained.servingNode(service).orElse("");
                String ifDead = dead.servingNode(service).orElse("");
                result.moves.add(new Outcome<>(service.name(), service.addresses(), ifDrained, ifDead));
            }
            List<String> others = new ArrayList<>(status.routingNodes());
            if (others.remove(node)) {
                // A cordoned node keeps its route at the lowest preference, unless the route needs a local endpoint.
                List<String> ifDrained = others.isEmpty() && !service.isLocal() ? List.of(node) : others;
                result.routes.add(new Outcome<>(service.name(), service.addresses(), ifDrained, others));
            }
        }
        long stranded =
                result.moves.stream().filter(move -> move.dead.isEmpty()).count();
        long unrouted =
                result.routes.stream().filter(route -> route.dead.isEmpty()).count();
        return new Response(stranded + unrouted > 0 || !diagnosis.knowsAnnouncements(), result, out -> {
            if (!diagnosis.knowsAnnouncements()) {
                out.line("The result is incomplete because the announcements are unknown.");
            } else if (result.moves.isEmpty() && result.routes.isEmpty()) {
                out.line(Level.OK, "Nothing would move: " + node + " announces no IPs.");
            }
            print(out, result.moves, "would move", stranded, "eligible node");
            print(out, result.routes, "would lose the BGP route through " + node, unrouted, "other route");
        });
    }

    private static <T> void print(TextPrinter out, List<Outcome<T>> outcomes, String change, long lost, String what) {
        if (!outcomes.isEmpty()) {
            String loss = lost == 0 ? "." : "; " + Phrases.number(lost) + " would have no " + what + ".";
            out.line(
                    lost == 0 ? Level.OK : Level.ERROR,
                    Phrases.count(outcomes.size(), "Service") + " " + change + loss);
        }
        out.table(outcomes)
                .column("SERVICE", Outcome::service)
                .column("IP", Outcome::addresses)
                .column("IF DRAINED", outcome -> orNone(outcome.drained))
                .column("IF DEAD", outcome -> orNone(outcome.dead))
                .print();
    }

    private static Object orNone(Object nodes) {
        return nodes.equals("") || nodes.equals(List.of()) ? "none" : nodes;
    }

    private static String winner(Decision decision) {
        return decision.winnerIfAny().orElse("");
    }

    /** Checks that a Service can move. Prints what would move; the data formats have the kubectl arguments that move it. */
    public static Response move(Diagnosis diagnosis, ServiceKey key, String node) throws RequestException {
        ServiceInfo service = DetailsCommands.requireService(diagnosis, key).service();
        RequestException.require("node", node, diagnosis.snapshot().nodes().keySet());
        String obstacle = findObstacle(diagnosis, service, node);
        if (!obstacle.isEmpty()) {
            return failure(key + " cannot move to " + node + ": " + obstacle);
        }
        String command = "annotate service " + key.name() + " -n " + key.namespace() + " --overwrite "
                + HomeNode.ANNOTATION + "=" + node;
        List<Move> moves = moves(diagnosis, service, node);
        return new Response(false, List.of(command), out -> printPlan(out, moves));
    }

    private static String findObstacle(Diagnosis diagnosis, ServiceInfo service, String node) {
        ElectionModel election = diagnosis.election();
        if (service.addresses().isEmpty()) {
            return "it has no IP yet";
        }
        if (diagnosis.bgp().isOnlyProtocol(service)) {
            return "it uses only BGP, where the routers choose the node";
        }
        for (Decision.Excluded excluded : election.excluded(service)) {
            if (excluded.nodes().contains(node)) {
                return excluded.rule().toString();
            }
        }
        // Without any winner, the new home takes effect when the Service has endpoints and an advertisement.
        String winner = winner(election.decideWithHome(service, node));
        if (winner.isEmpty() || winner.equals(node)) {
            return "";
        }
        if (election.forwarding(node).compareTo(election.forwarding(winner)) > 0) {
            return "the node " + election.forwarding(node).text();
        }
        return election.rules().isClassic()
                ? "the rule set in use does not support home nodes"
                : "other election rules take precedence, and they prefer " + winner;
    }

    /** Runs the controller's choice of home nodes for each Service of a namespace, or of all, in name order. */
    public static Response spread(Diagnosis diagnosis, String namespace) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        if (snapshot.announcers().isEmpty() || !diagnosis.knowsAnnouncements()) {
            return failure("Cannot predict the moves because the nodes or the announcements are unknown.");
        }
        HomeCandidates candidates = new HomeCandidates(
                snapshot.config().pools(), snapshot.announcers().get());
        List<ServiceInfo> services = new ArrayList<>(snapshot.services());
        services.removeIf(service -> service.home().isEmpty() || service.ips().isEmpty());
        HomeTable homes = new HomeTable();
        services.forEach(service -> homes.put(service.ips(), service.homeNode()));
        services.removeIf(service -> !service.isIn(namespace));
        Map<String, Move> moves = new TreeMap<>();
        for (ServiceInfo service : services) {
            List<String> nodes = candidates.of(service.pool(), service.labels());
            homes.leastLoaded(nodes, service.ips(), homes.of(service.ips())).ifPresent(home -> {
                homes.put(service.ips(), home);
                diagnosis.election().sharing(service).forEach(sharer -> moves.remove(sharer.name()));
                moves(diagnosis, service, home).forEach(move -> moves.put(move.service, move));
            });
        }
        List<Move> plan = List.copyOf(moves.values());
        return new Response(false, new Response.Items<>(plan), out -> printPlan(out, plan));
    }

    /** Returns the Services that change their node if the IPs of this Service get the given home node. */
    private static List<Move> moves(Diagnosis diagnosis, ServiceInfo service, String home) {
        String target = winner(diagnosis.election().decideWithHome(service, home));
        List<Move> moves = new ArrayList<>();
        for (ServiceInfo sharer : diagnosis.election().sharing(service)) {
            String from = diagnosis.service(sharer.key()).orElseThrow().node();
            if (!target.isEmpty() && !target.equals(from)) {
                moves.add(new Move(sharer.name(), sharer.addresses(), from, target));
            }
        }
        return moves;
    }

    /** Prints one line per move, in the format that the plugin parses. */
    private static void printPlan(TextPrinter out, List<Move> moves) {
        for (Move move : moves) {
            String from = move.from.isEmpty() ? "-" : move.from;
            out.line(String.join(" ", move.service, String.join(",", move.addresses), from, move.to));
        }
    }

    private static Response failure(String message) {
        return new Response(true, List.of(), out -> out.line(Level.ERROR, message));
    }
}
