package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.row.MoveRow;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PeerRow;
import dev.metallbj.controller.diagnosis.row.PoolRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.row.Summary;
import dev.metallbj.controller.diagnosis.row.Summary.CheckRow;
import dev.metallbj.controller.diagnosis.row.Summary.InstallationRow;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import dev.metallbj.controller.diagnosis.snapshot.DataGap.Topic;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps the latest rows with their revisions, so that the page loads only what changed. Not thread-safe. */
public final class OverviewTracker {
    /** With a 100m CPU limit, more Services in one response would exceed the page's timeout. */
    private static final int MAX_SERVICES = 2_500;

    private static final Pattern POSITIONS = Pattern.compile("([0-9]{1,18})-([0-9]{1,18})");

    private final String prefix;
    private final String reopen;
    private final RevisionedRows<ServiceRow> services = new RevisionedRows<>(ServiceRow::name);
    private final RevisionedRows<NodeRow> nodes = new RevisionedRows<>(NodeRow::name);
    private final RevisionedRows<PoolRow> pools = new RevisionedRows<>(PoolRow::name);
    private final RevisionedRows<PeerRow> peers = new RevisionedRows<>(PeerRow::name);
    private final RevisionedRows<Problem> problems = new RevisionedRows<>(Problem::id);
    private final RevisionedRows<Problem> notes = new RevisionedRows<>(Problem::id);
    private final RevisionedRows<MoveRow> moves = new RevisionedRows<>(MoveRow::key);
    private Summary summary = new Summary(Level.UNKNOWN, "Loading");
    private List<CheckRow> checks = List.of();
    private List<String> incomplete = List.of();
    private InstallationRow installation = new InstallationRow("", "", "");

    /** Increases with every changed row, so that a response can end after any row. */
    private long revision;

    /** Creates a tracker whose ID distinguishes its revisions from those of another controller or session. */
    public OverviewTracker(String id, String reopen) {
        this.prefix = id + "-";
        this.reopen = reopen;
    }

    public void update(Diagnosis diagnosis) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        revision = nodes.replace(NodeRow.all(diagnosis), revision);
        revision = pools.replace(PoolRow.all(diagnosis), revision);
        revision = peers.replace(PeerRow.all(diagnosis), revision);
        revision = problems.replace(diagnosis.problems(), revision);
        revision = notes.replace(diagnosis.notes(), revision);
        revision = moves.replace(
                MoveRow.all(diagnosis, snapshot.onDemand().events()).reversed(), revision);
        revision = services.replace(Response.mapLazily(diagnosis.services(), ServiceRow::of), revision);
        Summary newSummary = Summary.of(diagnosis);
        List<CheckRow> newChecks = CheckRow.all(diagnosis);
        List<String> newIncomplete = Stream.of(Topic.values())
                .filter(topic -> !snapshot.knows(topic))
                .map(topic -> topic.name().toLowerCase(Locale.ROOT))
                .toList();
        revision += newSummary.equals(summary) && newChecks.equals(checks) && newIncomplete.equals(incomplete) ? 0 : 1;
        incomplete = newIncomplete;
        summary = newSummary;
        checks = newChecks;
        installation = InstallationRow.of(snapshot);
    }

    /** Returns the changes since a revision, or everything if it is unknown. Many Services take several responses. */
    public Overview since(String previous, Instant now) {
        // A revision is "ID-SERVICES-REST". Its two positions differ while the Services arrive in parts.
        Matcher positions = POSITIONS.matcher(previous.startsWith(prefix) ? previous.substring(prefix.length()) : "");
        long removedAfter = positions.matches() ? Long.parseLong(positions.group(2)) : -1;
        boolean isKnown = isKnown(removedAfter);
        long after = isKnown ? Long.parseLong(positions.group(1)) : -1;
        long seen = isKnown ? removedAfter : -1;
        long last = Math.min(revision, services.limit(after, MAX_SERVICES));
        long since = isKnown ? seen : revision;
        var removed = new Overview.Removed(
                services.removed(since),
                nodes.removed(since),
                pools.removed(since),
                peers.removed(since),
                problems.removed(since),
                notes.removed(since),
                moves.removed(since));
        return new Overview(
                prefix + last + "-" + revision,
                !isKnown,
                now,
                installation.version(),
                reopen,
                summary,
                nodes.changed(seen, revision),
                pools.changed(seen, revision),
                peers.changed(seen, revision),
                services.changed(after, last),
                problems.changed(seen, revision),
                notes.changed(seen, revision),
                moves.changed(seen, revision),
                removed,
                installation,
                checks,
                incomplete);
    }

    private boolean isKnown(long position) {
        return position >= 0
                && position <= revision
                && Stream.of(services, nodes, pools, peers, problems, notes, moves)
                        .allMatch(rows -> rows.hasRemovalsSince(position));
    }
}
