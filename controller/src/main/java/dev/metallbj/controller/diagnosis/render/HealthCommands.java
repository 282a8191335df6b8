package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.check.ServiceStatus;
import dev.metallbj.controller.diagnosis.model.VersionOrder;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Phrases;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PeerRow;
import dev.metallbj.controller.diagnosis.row.PoolRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.row.Summary;
import dev.metallbj.controller.diagnosis.row.Summary.CheckRow;
import dev.metallbj.controller.diagnosis.row.Summary.InstallationRow;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import dev.metallbj.controller.placement.SpeakerInfo;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The commands {@code status}, {@code doctor} and {@code version}. */
public final class HealthCommands {
    private static final Map<Level, String> RESULTS = Map.of(Level.OK, "passed", Level.ERROR, "failed");

    private HealthCommands() {}

    /** The data of {@code status}. {@code problems} are the unhealthy Services, and {@code findings} all problems. */
    record Status(
            Summary health,
            List<ServiceRow> problems,
            List<Problem> findings,
            List<Problem> notes,
            List<NodeRow> nodes,
            List<PoolRow> pools,
            List<PeerRow> peers,
            List<CheckRow> checks,
            InstallationRow installation) {}

    record Versions(String plugin, String controller, List<SpeakerVersion> speakers) {}

    record SpeakerVersion(String version, List<String> nodes) {}

    public static Response status(Diagnosis diagnosis) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        List<ServiceStatus> unhealthy = diagnosis.services().stream()
                .filter(status -> status.level().compareTo(Level.NOTE) > 0)
                .sorted(Comparator.comparing(ServiceStatus::level).reversed())
                .toList();
        Summary summary = Summary.of(diagnosis);
        Status status = new Status(
                summary.forScripts(),
                Response.mapLazily(unhealthy, ServiceRow::of),
                diagnosis.problems(),
                diagnosis.notes(),
                NodeRow.all(diagnosis),
                PoolRow.all(diagnosis),
                PeerRow.all(diagnosis),
                CheckRow.all(diagnosis),
                InstallationRow.of(snapshot));
        return new Response(summary.level() == Level.ERROR || !diagnosis.knowsAllServices(), status, out -> {
            out.line(summary.level(), summary.headline());
            out.problems(diagnosis.problems());
            ListCommands.printNodes(out, status.nodes);
            out.table(diagnosis.bgp().sessions())
                    .column("NODE", Session::node)
                    .column("BGP PEER", Session::peer)
                    .column("ROUTER", Session::router)
                    .column("SESSION", Session::state)
                    .column("BFD", Session::bfd)
                    .column("ROUTES", Session::routes)
                    .column("SINCE", session -> Phrases.age(session.since(), snapshot.time()))
                    .print();
            ListCommands.printPools(out, status.pools);
        });
    }

    public static Response doctor(Diagnosis diagnosis) {
        List<Problem> problems = diagnosis.problems();
        Summary summary = Summary.of(diagnosis);
        // A busy cluster always has some condition in its grace period, so that alone is no failure.
        boolean isHealthy = Stream.of(Check.values()).allMatch(check -> diagnosis.resultSoFar(check) == Level.OK);
        String verdict = !isHealthy
                ? "The result is incomplete. Try again in a few seconds."
                : summary.level() == Level.UNKNOWN ? "No problems found so far." : "No problems found.";
        return new Response(!isHealthy, problems, out -> {
            out.line(summary.level(), summary.headline());
            out.problems(problems);
            if (problems.isEmpty()) {
                out.line(summary.level(), verdict);
            }
            out.problems(diagnosis.notes());
            out.table(CheckRow.all(diagnosis))
                    .column("CHECK", CheckRow::name)
                    .column("RESULT", check -> RESULTS.getOrDefault(check.level(), "" + check.level()))
                    .print();
        });
    }

    /** Lists the versions of the plugin, which may be empty, and of both components. */
    public static Response version(ClusterSnapshot snapshot, String plugin) {
        Map<String, List<String>> nodes = new TreeMap<>(VersionOrder.OLDEST_FIRST);
        for (SpeakerInfo speaker : snapshot.speakers().values()) {
            String version = snapshot.version(speaker).isEmpty() ? "unknown" : snapshot.version(speaker);
            nodes.computeIfAbsent(version, _ -> new ArrayList<>()).add(speaker.node());
        }
        Versions versions = new Versions(plugin, snapshot.installation().version(), new ArrayList<>());
        StringJoiner counts =
                new StringJoiner(", ").setEmptyValue(snapshot.hasLoaded(Topic.SPEAKER_PODS) ? "none found" : "unknown");
        nodes.forEach((version, names) -> {
            versions.speakers.add(new SpeakerVersion(version, names));
            counts.add(version + " (" + Phrases.count(names.size(), "node") + ")");
        });
        return new Response(false, versions, out -> {
            out.paragraph(plugin.isEmpty() ? "" : "Plugin: " + plugin);
            out.line("Controller: " + versions.controller);
            out.line("Speakers: " + counts);
        });
    }
}
