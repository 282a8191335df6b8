package dev.metallbj.controller.overview;

import dev.metallbj.controller.overview.row.Health;
import dev.metallbj.controller.overview.row.Move;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.PeerRow;
import dev.metallbj.controller.overview.row.PoolRow;
import dev.metallbj.controller.overview.row.ServiceRow;
import java.util.List;

/**
 * What is shown, or what of it has changed since a revision.
 *
 * @param revision to ask for the next changes with
 * @param isWhole whether it does not follow from an earlier one: what was known before counts no more
 */
public record Picture(
        String revision,
        boolean isWhole,
        Health health,
        List<NodeRow> nodes,
        List<PoolRow> pools,
        List<PeerRow> peers,
        List<ServiceRow> services,
        List<Finding> findings,
        List<Move> moves,
        Gone gone) {
    /** What has been and is no more, by name or id. */
    public record Gone(
            List<String> services, List<String> nodes, List<String> pools, List<String> peers, List<String> findings) {
        static final Gone NOTHING = new Gone(List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
