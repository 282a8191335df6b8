package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A BGPPeer, as the views show it.
 *
 * @param router its address or interface; empty while no node has a session with it
 * @param changes the latest session changes, newest first
 * @param problems the IDs of the problems that concern the peer
 */
public record PeerRow(
        String name,
        Level level,
        String router,
        int sessions,
        int established,
        List<SessionChange> changes,
        List<String> problems) {
    private static final int MAX_CHANGES = 20;

    /** An Event on a BGPPeer, such as {@code SessionDown}. */
    public record SessionChange(Instant time, String peer, String reason, String text) {
        /** Returns all changes, newest first. */
        public static List<SessionChange> all(ClusterSnapshot snapshot) {
            return snapshot.onDemand().events().stream()
                    .filter(event -> event.kind().equals("BGPPeer"))
                    .map(event -> new SessionChange(
                            event.time(),
                            event.object().substring(event.object().indexOf('/') + 1),
                            event.reason(),
                            event.message()))
                    .toList();
        }
    }

    /** Returns all peers, sorted by name. */
    public static List<PeerRow> all(Diagnosis diagnosis) {
        List<SessionChange> changes = SessionChange.all(diagnosis.snapshot());
        List<PeerRow> rows = new ArrayList<>();
        diagnosis.bgp().sessionsByPeer().forEach((peer, sessions) -> {
            List<Problem> problems =
                    diagnosis.problems(problem -> ObjectName.peer(peer).equals(problem.about()));
            int established = (int) sessions.stream().filter(Session::isUp).count();
            Level level = established > 0 && established == sessions.size() ? Level.OK : Level.UNKNOWN;
            rows.add(new PeerRow(
                    peer,
                    level.worse(Problem.worst(problems)),
                    sessions.isEmpty() ? "" : sessions.getFirst().router(),
                    sessions.size(),
                    established,
                    changes.stream()
                            .filter(change -> change.peer().equals(peer))
                            .limit(MAX_CHANGES)
                            .toList(),
                    Problem.ids(problems)));
        });
        return rows;
    }
}
