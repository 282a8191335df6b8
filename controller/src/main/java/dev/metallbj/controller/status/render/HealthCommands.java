package dev.metallbj.controller.status.render;

import dev.metallbj.controller.status.check.Diagnosis;
import dev.metallbj.controller.status.check.ServiceStatus;
import dev.metallbj.controller.status.problem.Level;
import dev.metallbj.controller.status.problem.Phrases;
import dev.metallbj.controller.status.problem.Problem;
import dev.metallbj.controller.status.row.NodeRow;
import dev.metallbj.controller.status.row.PeerRow;
import dev.metallbj.controller.status.row.PoolRow;
import dev.metallbj.controller.status.row.ServiceRow;
import dev.metallbj.controller.status.row.Summary;
import dev.metallbj.controller.status.row.Summary.CheckRow;
import dev.metallbj.controller.status.row.Summary.InstallationRow;
import dev.metallbj.controller.status.snapshot.ClusterSnapshot;
import dev.metallbj.controller.status.snapshot.SpeakerReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The commands {@code status}, {@code doctor} and {@code version}. */
public final class HealthCommands {
    private HealthCommands() {}

    /**
     * The data of {@code status}.
     *
     * @param problems the Services that are not healthy
     * @param findings all problems
     */
    public record Status(
            Summary health,
            List<ServiceRow> problems,
            List<Problem> findings,
            List<NodeRow> nodes,
            List<PoolRow> pools,
            List<PeerRow> peers,
            List<CheckRow> checks,
            InstallationRow installation) {}

    /** The data of {@code version}. */
    public record Versions(String plugin, String controller, List<SpeakerVersion> speakers) {}

    /** The nodes whose speakers have one version. */
    public record SpeakerVersion(String version, List<String> nodes) {}

    public static Response status(Diagnosis diagnosis) {
        Summary summary = Summary.of(diagnosis);
        List<ServiceStatus> unhealthy = diagnosis.services().stream()
                .filter(status -> status.level() != Level.OK)
                .sorted(Comparator.comparing(ServiceStatus::level).reversed())
                .toList();
        List<NodeRow> nodes = NodeRow.all(diagnosis);
        List<PoolRow> pools = PoolRow.all(diagnosis);
        Block sessions = Block.Table.of(
                "NODE,BGP PEER,ROUTER,SESSION,BFD,ROUTES,SINCE",
                diagnosis.bgp().sessions(),
                session -> List.of(
                        session.node(),
                        session.peer(),
                        session.router(),
                        session.state(),
                        session.bfd(),
                        Long.toString(session.routes()),
                        TextPrinter.age(session.since(), diagnosis.snapshot().time())));
        return new Response(
                summary.level() == Level.ERROR || !diagnosis.knowsAnnouncements(),
                new Status(
                        summary,
                        Response.lazily(unhealthy, ServiceRow::of),
                        diagnosis.problems(),
                        nodes,
                        pools,
                        PeerRow.all(diagnosis),
                        CheckRow.all(diagnosis),
                        InstallationRow.of(diagnosis.snapshot())),
                List.of(
                        new Block.Line(summary.level(), summary.headline()),
                        new Block.Problems("", diagnosis.problems()),
                        ListCommands.nodeTable(nodes),
                        sessions,
                        ListCommands.poolTable(pools)));
    }

    public static Response doctor(Diagnosis diagnosis) {
        Summary summary = Summary.of(diagnosis);
        List<Problem> problems = diagnosis.problems();
        return new Response(
                !problems.isEmpty() || !diagnosis.knowsAnnouncements(),
                problems,
                List.of(
                        new Block.Line(summary.level(), summary.headline()),
                        problems.isEmpty()
                                ? new Block.Line(summary.level(), "No problems found.")
                                : new Block.Problems("", problems),
                        Block.Table.of(
                                "CHECK,RESULT",
                                CheckRow.all(diagnosis),
                                check -> List.of(check.name(), result(check.level())))));
    }

    private static String result(Level level) {
        return level == Level.OK ? "passed" : level == Level.ERROR ? "failed" : level.toString();
    }

    /** @param plugin the plugin's version; may be empty */
    public static Response version(ClusterSnapshot snapshot, String plugin) {
        Map<String, List<String>> nodes = new TreeMap<>();
        snapshot.speakers().forEach((node, speaker) -> {
            SpeakerReport report = snapshot.reports().get(node);
            String version = report == null || report.version().isEmpty() ? speaker.version() : report.version();
            nodes.computeIfAbsent(version.isEmpty() ? "unknown" : version, _ -> new ArrayList<>())
                    .add(node);
        });
        List<SpeakerVersion> speakers = nodes.entrySet().stream()
                .map(entry -> new SpeakerVersion(entry.getKey(), entry.getValue()))
                .toList();
        String counts = speakers.stream()
                .map(group ->
                        group.version() + " (" + Phrases.count(group.nodes().size(), "node") + ")")
                .collect(Collectors.joining(", "));
        String controller = snapshot.installation().version();
        List<String> lines = List.of(
                "Plugin: " + plugin,
                "Controller: " + controller,
                "Speakers: " + (counts.isEmpty() ? "none found" : counts));
        return new Response(
                false,
                new Versions(plugin, controller, speakers),
                List.of(new Block.Plain(lines.subList(plugin.isEmpty() ? 1 : 0, lines.size()))));
    }
}
