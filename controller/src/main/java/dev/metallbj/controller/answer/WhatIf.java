package dev.metallbj.controller.answer;

import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.bgp.Routing;
import dev.metallbj.controller.overview.election.Electorate;
import dev.metallbj.controller.overview.row.ServiceRow;
import dev.metallbj.controller.overview.seen.SeenService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * What would become of the Services that a node announces.
 *
 * @param node that would go
 * @param moves a line for each that it answers for in layer 2, by name
 * @param routes a line for each that it announces by BGP, by name
 */
public record WhatIf(String node, List<Line> moves, List<Routed> routes) {
    /**
     * A Service.
     *
     * @param drained who would have it if the node were drained; empty = nobody, and the node itself when no other can
     * @param dead who would have it if the node were dead; empty = nobody
     */
    public record Line(String service, List<String> addresses, String drained, String dead) {}

    /**
     * A Service, and the nodes to which routers would send its traffic.
     *
     * @param drained a drained node's route is only the last choice, unless the Service needs an endpoint there
     */
    public record Routed(String service, List<String> addresses, List<String> drained, List<String> dead) {}

    public WhatIf {
        routes = List.copyOf(routes);
        moves = List.copyOf(moves);
    }

    /** @param rows of the Services that it announces */
    static WhatIf of(String node, List<ServiceRow> rows, List<SeenService> services, Observed seen) {
        Electorate present = Electorate.of(seen);
        Electorate drained = present.drained(node);
        Electorate dead = present.without(node);
        List<Line> lines = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            SeenService service = services.get(i);
            lines.add(new Line(
                    rows.get(i).name(),
                    service.addresses(),
                    drained.decide(service).winnerIfAny().orElse(""),
                    dead.decide(service).winnerIfAny().orElse("")));
        }
        return new WhatIf(node, lines, routes(node, seen));
    }

    private static List<Routed> routes(String node, Observed seen) {
        List<Routed> routes = new ArrayList<>();
        for (SeenService service : seen.services().values()) {
            List<String> nodes = new Routing(service, seen).nodes();
            if (nodes.contains(node)) {
                List<String> others = List.copyOf(
                        nodes.stream().filter(other -> !other.equals(node)).toList());
                routes.add(new Routed(
                        service.key().toString(),
                        service.addresses(),
                        others.isEmpty() && !service.isLocal() ? nodes : others,
                        others));
            }
        }
        routes.sort(Comparator.comparing(Routed::service));
        return routes;
    }

    /** Whether routers have no other way to some of them. */
    boolean takesLastRoute() {
        return routes.stream().anyMatch(line -> line.dead().isEmpty());
    }

    /** Whether nobody would answer for some of them. */
    boolean leavesSomeSilent() {
        return moves.stream()
                .anyMatch(line -> line.drained().isEmpty() || line.dead().isEmpty());
    }
}
