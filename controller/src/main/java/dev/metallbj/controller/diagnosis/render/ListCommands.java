package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.Pool;
import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.row.MoveRow;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PeerRow;
import dev.metallbj.controller.diagnosis.row.PeerRow.SessionChange;
import dev.metallbj.controller.diagnosis.row.PoolRow;
import dev.metallbj.controller.diagnosis.row.PoolRow.Usage;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import dev.metallbj.controller.diagnosis.snapshot.SpeakerReport.Link;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands {@code services}, {@code nodes}, {@code pools}, {@code peers} and {@code history}. An empty filter matches all. */
public final class ListCommands {
    private static final Map<String, String> CAUSES = Map.of("rules", "", "asked", "manual");

    private ListCommands() {}

    public static Response services(
            Diagnosis diagnosis, String namespace, String pool, String node, LabelSelector selector)
            throws RequestException {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        if (!pool.isEmpty()) {
            RequestException.require(
                    "pool", pool, Response.mapLazily(snapshot.config().pools(), Pool::name));
        }
        if (!node.isEmpty()) {
            RequestException.require("node", node, snapshot.nodes().keySet());
        }
        List<ServiceStatus> matching = diagnosis.services().stream()
                .filter(status -> status.service().isIn(namespace) && (node.isEmpty() || status.isOn(node)))
                .filter(status -> pool.isEmpty() || status.service().pool().equals(pool))
                .filter(status -> selector.matches(status.service().labels()))
                .toList();
        List<ServiceRow> rows = Response.mapLazily(matching, ServiceRow::of);
        String where = namespace.isEmpty() ? "" : " in namespace " + namespace;
        return list(rows, "No LoadBalancer Services found" + where + ".", out -> {
            var table = out.table(rows);
            (namespace.isEmpty() ? table.column("NAMESPACE", row -> row.name().split("/")[0]) : table)
                    .column("NAME", row -> row.name().split("/")[1])
                    .column("IP", ServiceRow::addresses)
                    .column("POOL", ServiceRow::pool)
                    .column("NODE", row -> row.node().isEmpty() ? row.routedBy() : row.node())
                    .column("PEERS", ServiceRow::peers)
                    .column("STATE", ListCommands::state)
                    .column("AGE", row -> Phrases.age(row.created(), snapshot.time()))
                    .wide("PORTS", ServiceRow::ports)
                    .wide("INTERFACES", ServiceRow::describeLinks)
                    .wide("HOME", ServiceRow::home)
                    .wide("PROBLEM", ServiceRow::text)
                    .print();
        });
    }

    private static String state(ServiceRow row) {
        boolean isImpaired = row.state() == ServiceStatus.State.ANNOUNCED && row.level() != Level.OK;
        return row.status() + (isImpaired ? "(" + row.level() + ")" : "");
    }

    public static Response nodes(Diagnosis diagnosis) {
        List<NodeRow> rows = NodeRow.all(diagnosis);
        return list(rows, "No nodes found.", out -> printNodes(out, rows));
    }

    public static Response pools(Diagnosis diagnosis) {
        List<PoolRow> rows = PoolRow.all(diagnosis);
        return list(rows, "No pools found.", out -> printPools(out, rows));
    }

    public static Response peers(Diagnosis diagnosis) {
        List<PeerRow> rows = PeerRow.all(diagnosis);
        return list(
                rows,
                diagnosis.snapshot().knows(DataGap.Topic.BGP)
                        ? "No BGP peers found."
                        : "The BGP peers are unknown because the controller has not read all BGP resources.",
                out -> out.table(rows)
                        .column("PEER", PeerRow::name)
                        .column("ROUTER", PeerRow::router)
                        .column("ESTABLISHED", row -> row.established() + "/" + row.sessions())
                        .column("NOTE", row -> note(diagnosis, row))
                        .print());
    }

    /** Returns a list's response with only the name of each object as its text, as {@code kubectl -o name} prints it. */
    public static Response asNames(Response list) throws RequestException {
        if (!(list.data() instanceof Response.Items<?>(List<?> rows))
                || (!rows.isEmpty() && name(rows.getFirst()).isEmpty())) {
            throw RequestException.malformed("the format name is only for services, nodes, pools and peers");
        }
        return new Response(list.isFailure(), list.data(), out -> rows.forEach(row -> out.line(name(row))));
    }

    private static String name(Object row) {
        return switch (row) {
            case ServiceRow service ->
                "service" + service.name().substring(service.name().indexOf('/'));
            case NodeRow node -> "node/" + node.name();
            case PoolRow pool -> "ipaddresspool.metallb.io/" + pool.name();
            case PeerRow peer -> "bgppeer.metallb.io/" + peer.name();
            default -> "";
        };
    }

    private static Response list(List<?> rows, String ifEmpty, Consumer<TextPrinter> table) {
        return new Response(false, new Response.Items<>(rows), rows.isEmpty() ? out -> out.line(ifEmpty) : table);
    }

    static void printNodes(TextPrinter out, List<NodeRow> nodes) {
        out.table(nodes)
                .column("NODE", NodeRow::name)
                .column("STATE", NodeRow::status)
                .column("IPS", NodeRow::addresses)
                .column("INTERFACES", row -> ofLinksUp(row, Link::name))
                .column("SPEAKER", row -> row.speaker().map(pod -> pod.ready() ? pod.version() : "not ready"))
                .column("NOTE", ListCommands::note)
                .wide("NODE IP", NodeRow::ips)
                .wide("MAC", row -> ofLinksUp(row, Link::mac))
                .wide("POD", row -> row.speaker().map(NodeRow.Speaker::pod))
                .wide("FAILOVER TIME", row -> row.speaker().map(NodeRow.Speaker::failoverTime))
                .print();
    }

    private static List<String> ofLinksUp(NodeRow row, Function<Link, String> field) {
        return row.links().stream().filter(Link::up).map(field).toList();
    }

    private static String note(NodeRow row) {
        int problems = row.problems().size();
        boolean showsProblems =
                problems > 0 && (row.text().isEmpty() || row.status().equals("Announcing"));
        return showsProblems ? (row.text() + " " + Phrases.count(problems, "problem")).strip() : row.text();
    }

    private static String note(Diagnosis diagnosis, PeerRow row) {
        Stream<String> problem = diagnosis.problems(one -> one.about().equals(ObjectName.peer(row.name()))).stream()
                .limit(1)
                .map(Problem::title);
        Stream<String> nodes = row.nodesWithoutSpeaker().isEmpty()
                ? Stream.of()
                : Stream.of("No live speaker on " + Phrases.list(row.nodesWithoutSpeaker()));
        return Stream.concat(problem, nodes).collect(Collectors.joining(". "));
    }

    static void printPools(TextPrinter out, List<PoolRow> pools) {
        out.table(pools)
                .column("POOL", PoolRow::name)
                .column("IPV4 USED", row -> row.ipv4().map(Usage::used))
                .column("FREE", row -> row.ipv4().map(Usage::free))
                .column("IPV6 USED", row -> row.ipv6().map(Usage::used))
                .column("FREE", row -> row.ipv6().map(use -> use.free() == Long.MAX_VALUE ? "2^63+" : use.free()))
                .column("ADDRESSES", PoolRow::ranges)
                .column("NOTE", PoolRow::text)
                .wide("AUTO ASSIGN", PoolRow::autoAssign)
                .wide("ADVERTISEMENTS", PoolRow::advertisements)
                .print();
    }

    /** Lists moves and withdrawals, then the changes of BGP sessions, which belong to no namespace. */
    public static Response history(Diagnosis diagnosis, String namespace) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<MoveRow> moves = MoveRow.all(diagnosis, snapshot.onDemand().events()).stream()
                .filter(move -> namespace.isEmpty() || move.service().startsWith(namespace + "/"))
                .toList();
        List<SessionChange> changes = SessionChange.all(snapshot);
        List<Object> data = new ArrayList<>(moves);
        data.addAll(changes);
        boolean isKnown = snapshot.onDemand().knows(DataGap.Topic.EVENTS);
        return new Response(!isKnown, data, out -> {
            out.paragraph(isKnown ? "" : "The history is incomplete because the controller has not read all Events.");
            out.paragraph(isKnown && data.isEmpty() ? "No IP has moved within the retention time of Events." : "");
            out.table(moves)
                    .column("TIME", move -> move.time().truncatedTo(ChronoUnit.SECONDS))
                    .column("SERVICE", MoveRow::service)
                    .column("IP", MoveRow::addresses)
                    .column("FROM", MoveRow::from)
                    .column("TO", MoveRow::to)
                    .column("CAUSE", ListCommands::cause)
                    .column("OUTAGE", move -> outage(move.silentMillis()))
                    .wide("REASON", MoveRow::text)
                    .print();
            out.table(changes)
                    .column("TIME", change -> change.time().truncatedTo(ChronoUnit.SECONDS))
                    .column("BGP PEER", SessionChange::peer)
                    .column("EVENT", SessionChange::reason)
                    .column("MESSAGE", SessionChange::text)
                    .print();
        });
    }

    private static String cause(MoveRow move) {
        return move.cause().equals("ip-changed") ? move.text() : CAUSES.getOrDefault(move.cause(), move.cause());
    }

    private static String outage(long millis) {
        return millis == 0 ? "" : millis < 10_000 ? millis + "ms" : millis / 1_000 + "s";
    }
}
