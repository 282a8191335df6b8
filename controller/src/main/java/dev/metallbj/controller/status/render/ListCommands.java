package dev.metallbj.controller.status.render;

import dev.metallbj.config.Pool;
import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.row.MoveRow;
import dev.metallbj.controller.status.row.NodeRow;
import dev.metallbj.controller.status.row.PeerRow.SessionChange;
import dev.metallbj.controller.status.row.PoolRow;
import dev.metallbj.controller.status.row.ServiceRow;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.DataGap;
import dev.metallbj.controller.status.snapshot.SpeakerReport;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands {@code services}, {@code nodes}, {@code pools} and {@code history}. An empty filter matches everything. */
public final class ListCommands {
    private ListCommands() {}

    public static Response services(Diagnosis diagnosis, String namespace, String pool, String node)
            throws RequestException {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        if (!pool.isEmpty() && snapshot.config().pool(pool).isEmpty()) {
            throw RequestException.notFound(
                    "pool",
                    pool,
                    snapshot.config().pools().stream().map(Pool::name).toList());
        }
        if (!node.isEmpty()) {
            DetailsCommands.requireNode(diagnosis, node);
        }
        List<ServiceRow> rows = Response.lazily(
                diagnosis.services().stream()
                        .filter(status -> namespace.isEmpty()
                                || status.service().key().namespace().equals(namespace))
                        .filter(status ->
                                pool.isEmpty() || status.service().pool().equals(pool))
                        .filter(status -> node.isEmpty() || status.isOn(node))
                        .toList(),
                ServiceRow::of);
        Block table = Block.Table.of(
                (namespace.isEmpty() ? "NAMESPACE," : "")
                        + "NAME,IP,POOL,NODE,PEERS,STATE,AGE|PORTS,INTERFACES,HOME,PROBLEM",
                rows,
                row -> {
                    String[] name = row.name().split("/", 2);
                    List<String> cells = List.of(
                            name[0],
                            name[1],
                            String.join(",", row.addresses()),
                            row.pool(),
                            row.node().isEmpty() ? commas(row.routedBy()) : row.node(),
                            commas(row.peers()),
                            row.status()
                                    + (row.state() == ServiceStatus.State.ANNOUNCED && row.level() != Level.OK
                                            ? "(" + row.level() + ")"
                                            : ""),
                            TextPrinter.age(row.created(), snapshot.time()),
                            String.join(",", row.ports()),
                            row.links().isEmpty() && !row.node().isEmpty() ? "all" : String.join(",", row.links()),
                            row.home(),
                            row.text());
                    return cells.subList(namespace.isEmpty() ? 0 : 1, cells.size());
                });
        return list(
                rows,
                table,
                "No LoadBalancer Services found" + (namespace.isEmpty() ? "." : " in namespace " + namespace + "."));
    }

    public static Response nodes(Diagnosis diagnosis) {
        List<NodeRow> rows = NodeRow.all(diagnosis);
        return list(rows, nodeTable(rows), "No nodes found.");
    }

    public static Response pools(Diagnosis diagnosis) {
        List<PoolRow> rows = PoolRow.all(diagnosis);
        return list(rows, poolTable(rows), "No pools found.");
    }

    private static Response list(List<?> rows, Block table, String ifEmpty) {
        return new Response(
                false, new Response.Items<>(rows), List.of(rows.isEmpty() ? new Block.Plain(List.of(ifEmpty)) : table));
    }

    static Block nodeTable(List<NodeRow> nodes) {
        return Block.Table.of("NODE,STATE,IPS,INTERFACES,SPEAKER,NOTE|NODE IP,MAC,POD", nodes, row -> {
            List<SpeakerReport.Link> up =
                    row.links().stream().filter(SpeakerReport.Link::up).toList();
            return List.of(
                    row.name(),
                    row.status(),
                    Integer.toString(row.addresses()),
                    commas(up.stream().map(SpeakerReport.Link::name).toList()),
                    row.speaker()
                            .map(speaker -> !speaker.ready()
                                    ? "not ready"
                                    : speaker.version().isEmpty() ? "ready" : speaker.version())
                            .orElse(""),
                    row.text().isEmpty() && !row.problems().isEmpty()
                            ? Phrases.count(row.problems().size(), "problem")
                            : row.text(),
                    String.join(",", row.ips()),
                    commas(up.stream().map(SpeakerReport.Link::mac).toList()),
                    row.speaker().map(NodeRow.Speaker::pod).orElse(""));
        });
    }

    static Block poolTable(List<PoolRow> pools) {
        return Block.Table.of(
                "POOL,IPV4 USED,FREE,IPV6 USED,FREE,ADDRESSES,NOTE|AUTO ASSIGN,ADVERTISEMENTS",
                pools,
                row -> List.of(
                        row.name(),
                        count(row.ipv4().map(PoolRow.Usage::used)),
                        count(row.ipv4().map(PoolRow.Usage::free)),
                        count(row.ipv6().map(PoolRow.Usage::used)),
                        count(row.ipv6().map(PoolRow.Usage::free)),
                        commas(row.ranges()),
                        row.text(),
                        Boolean.toString(row.autoAssign()),
                        commas(row.advertisements())));
    }

    private static String count(Optional<Long> addresses) {
        return addresses
                .map(count -> count == Long.MAX_VALUE ? "2^63+" : count.toString())
                .orElse("");
    }

    private static String commas(List<String> names) {
        return Phrases.list(names).replace(", ", ",");
    }

    /** Lists moves and withdrawals, then the changes of BGP sessions, which belong to no namespace. */
    public static Response history(Diagnosis diagnosis, String namespace) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<MoveRow> moves = MoveRow.all(snapshot, snapshot.onDemand().events()).stream()
                .filter(move -> namespace.isEmpty() || move.service().startsWith(namespace + "/"))
                .toList();
        List<SessionChange> changes = SessionChange.all(snapshot);
        List<Object> data =
                Stream.<Object>concat(moves.stream(), changes.stream()).toList();
        boolean isKnown = snapshot.onDemand().knows(DataGap.Topic.EVENTS);
        if (data.isEmpty()) {
            return new Response(
                    !isKnown,
                    data,
                    List.of(new Block.Plain(List.of(
                            isKnown
                                    ? "No IP has moved within the API server's Event retention time."
                                    : "The history is unknown because the controller cannot read Events."))));
        }
        return new Response(
                false,
                data,
                List.of(
                        Block.Table.of(
                                "TIME,SERVICE,IP,FROM,TO,CAUSE,OUTAGE|REASON",
                                moves,
                                move -> List.of(
                                        time(move.time()),
                                        move.service(),
                                        String.join(",", move.addresses()),
                                        move.from(),
                                        move.to(),
                                        cause(move.cause()),
                                        outage(move.silentMillis()),
                                        move.text())),
                        Block.Table.of(
                                "TIME,BGP PEER,EVENT,MESSAGE",
                                changes,
                                change ->
                                        List.of(time(change.time()), change.peer(), change.reason(), change.text()))));
    }

    private static String time(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    private static String cause(String cause) {
        return switch (cause) {
            case "rules" -> "config change";
            case "asked" -> "manual";
            default -> cause;
        };
    }

    private static String outage(long millis) {
        return millis == 0 ? "" : millis < 10_000 ? millis + "ms" : millis / 1_000 + "s";
    }
}
