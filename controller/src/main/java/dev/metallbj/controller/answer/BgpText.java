package dev.metallbj.controller.answer;

import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Words;
import dev.metallbj.controller.overview.row.SessionChange;
import dev.metallbj.controller.overview.seen.SeenRoute;
import dev.metallbj.controller.overview.seen.SeenSession;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What answers say about BGP. Each part is empty where there is nothing to say, as in a cluster without BGP. */
final class BgpText {
    private BgpText() {}

    static List<Block> sessions(List<SeenSession> sessions, Function<Instant, String> age) {
        return table(
                List.of("NODE", "BGP PEER", "ROUTER", "SESSION", "BFD", "ROUTES", "SINCE"),
                sessions.stream()
                        .map(one -> List.of(
                                one.node(),
                                one.peer(),
                                one.router(),
                                one.state(),
                                one.bfd(),
                                Long.toString(one.routes()),
                                age.apply(one.since()))));
    }

    static List<Block> routes(List<Answers.Holder> holders) {
        return table(
                List.of("SERVICE", "NODE", "BGP PEERS"),
                holders.stream()
                        .flatMap(holder -> holder.routes().stream()
                                .map(route ->
                                        List.of(holder.service(), route.node(), String.join(",", route.peers())))));
    }

    static List<Block> changes(List<SessionChange> changes) {
        return table(
                List.of("TIME", "BGP PEER", "EVENT", "MESSAGE"),
                changes.stream()
                        .map(one -> List.of(
                                one.time().truncatedTo(ChronoUnit.SECONDS).toString(),
                                one.peer(),
                                one.reason(),
                                one.text())));
    }

    static List<Block> whatIf(WhatIf whatIf) {
        if (whatIf.routes().isEmpty()) {
            return List.of();
        }
        boolean isLast = whatIf.takesLastRoute();
        List<Block> text = new ArrayList<>();
        text.add(new Block.Line(
                isLast ? Level.ERROR : Level.OK,
                Words.count(whatIf.routes().size(), "Service") + " would lose the BGP route through " + whatIf.node()
                        + (isLast ? ", and some have no other." : ".")));
        text.addAll(table(
                List.of("SERVICE", "ADDRESSES", "ROUTED IF DRAINED", "IF DEAD"),
                whatIf.routes().stream()
                        .map(one -> List.of(
                                one.service(),
                                String.join(",", one.addresses()),
                                nodes(one.drained()),
                                nodes(one.dead())))));
        return text;
    }

    /** For the story of a Service: the nodes from which each peer learns it. */
    static List<Story.Fact> facts(List<SeenRoute> routes) {
        Map<String, List<String>> byPeer = new TreeMap<>();
        routes.forEach(route -> route.peers()
                .forEach(peer ->
                        byPeer.computeIfAbsent(peer, _ -> new ArrayList<>()).add(route.node())));
        return byPeer.entrySet().stream()
                .map(one -> new Story.Fact("BGP to " + one.getKey(), "from " + Words.list(one.getValue())))
                .toList();
    }

    /** For the story of a node. */
    static Story.Fact fact(SeenSession session) {
        return new Story.Fact(
                "BGP to " + session.peer(),
                Stream.of(
                                session.router(),
                                session.state(),
                                session.bfd().isEmpty() ? "" : "BFD " + session.bfd(),
                                session.isUp() ? Words.count(session.routes(), "route") : session.reason())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining(", ")));
    }

    private static String nodes(List<String> names) {
        return names.isEmpty() ? "nobody" : Words.list(names);
    }

    private static List<Block> table(List<String> columns, Stream<List<String>> lines) {
        List<List<String>> rows = lines.toList();
        return rows.isEmpty() ? List.of() : List.of(new Block.Table("", columns, rows));
    }
}
