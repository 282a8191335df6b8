package dev.metallbj.controller.diagnosis.render;

import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.row.MoveRow;
import dev.metallbj.controller.diagnosis.row.NodeRow;
import dev.metallbj.controller.diagnosis.row.PeerRow;
import dev.metallbj.controller.diagnosis.row.PoolRow;
import dev.metallbj.controller.diagnosis.row.ServiceRow;
import dev.metallbj.controller.diagnosis.row.Summary;
import dev.metallbj.controller.diagnosis.row.Summary.CheckRow;
import dev.metallbj.controller.diagnosis.row.Summary.InstallationRow;
import dev.metallbj.controller.diagnosis.snapshot.DataGap;
import java.time.Instant;
import java.util.List;

/**
 * What the status page shows, or the changes since a revision. The component names are JSON fields.
 *
 * @param revision the value to pass with the next request
 * @param whole whether this replaces everything that the page has
 * @param reopen the command that forwards the page's port
 * @param findings all problems
 * @param incomplete the names of the {@link DataGap.Topic}s that have not been read completely, in lower case
 */
public record Overview(
        String revision,
        boolean whole,
        Instant time,
        String version,
        String reopen,
        Summary health,
        List<NodeRow> nodes,
        List<PoolRow> pools,
        List<PeerRow> peers,
        List<ServiceRow> services,
        List<Problem> findings,
        List<Problem> notes,
        List<MoveRow> moves,
        Removed gone,
        InstallationRow installation,
        List<CheckRow> checks,
        List<String> incomplete) {

    /** The names, IDs or keys of the rows that no longer exist. */
    public record Removed(
            List<String> services,
            List<String> nodes,
            List<String> pools,
            List<String> peers,
            List<String> findings,
            List<String> notes,
            List<String> moves) {}
}
