package dev.metallbj.controller.diagnosis.row;

import dev.metallbj.controller.diagnosis.check.Diagnosis;
import dev.metallbj.controller.diagnosis.problem.Check;
import dev.metallbj.controller.diagnosis.problem.Level;
import dev.metallbj.controller.diagnosis.problem.ObjectName;
import dev.metallbj.controller.diagnosis.problem.Problem;
import dev.metallbj.controller.diagnosis.snapshot.BgpState.Session;
import dev.metallbj.controller.diagnosis.snapshot.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A BGPPeer, as the views show it.
 *
 * @param router its address or interface; empty while no node has a session with it
 * @param changes the latest session changes, newest first
 * @param problems the IDs of the problems that concern the peer, or explain {@code nodesWithoutSpeaker}
 * @param nodesWithoutSpeaker the nodes that had a session and now have no live speaker. Their sessions count in {@code
 *     sessions}, but not as established
 */
public record PeerRow(
        String name,
        Level level,
        String router,
        int sessions,
        int established,
        List<SessionChange> changes,
        List<String> problems,
        List<String> nodesWithoutSpeaker) {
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
        return diagnosis.bgp().sessionsByPeer().entrySet().stream()
                .map(entry -> of(diagnosis, entry.getKey(), entry.getValue(), changes))
                .toList();
    }

    private static PeerRow of(Diagnosis diagnosis, String peer, List<Session> live, List<SessionChange> changes) {
        List<Session> stale = staleSessions(diagnosis, peer);
        List<Session> sessions = Stream.concat(live.stream(), stale.stream()).toList();
        List<String> nodes = stale.stream().map(Session::node).distinct().toList();
        List<Problem> own = diagnosis.problems(problem -> ObjectName.peer(peer).equals(problem.about()));
        List<Problem> ofNodes = diagnosis.problems(
                problem -> nodes.stream().anyMatch(node -> explainsMissingSpeaker(diagnosis, problem, node)));
        int established = (int) live.stream().filter(Session::isUp).count();
        Level level = established > 0 && established == sessions.size()
                ? Level.OK
                : ofNodes.isEmpty() ? Level.UNKNOWN : Level.WARNING;
        return new PeerRow(
                peer,
                level.worse(Problem.worst(own)),
                sessions.isEmpty() ? "" : sessions.getFirst().router(),
                sessions.size(),
                established,
                changes.stream()
                        .filter(change -> change.peer().equals(peer))
                        .limit(MAX_CHANGES)
                        .toList(),
                Problem.ids(Stream.concat(own.stream(), ofNodes.stream()).toList()),
                nodes);
    }

    /** Returns the last reported sessions of the nodes whose speaker Pod exists but is known not to work. */
    private static List<Session> staleSessions(Diagnosis diagnosis, String peer) {
        ClusterSnapshot snapshot = diagnosis.snapshot();
        return snapshot.nodes().keySet().stream()
                .filter(node -> switch (diagnosis.nodes().state(node)) {
                    case DOWN, RESTARTING, SPEAKER_FAILED -> true;
                    case RUNNING, NO_SPEAKER, UNKNOWN -> false;
                })
                .flatMap(node -> snapshot.bgp().sessions().getOrDefault(node, List.of()).stream())
                .filter(session -> session.peer().equals(peer))
                .toList();
    }

    private static boolean explainsMissingSpeaker(Diagnosis diagnosis, Problem problem, String node) {
        return problem.code().check() == Check.NODES
                && (problem.about().equals(ObjectName.node(node))
                        || diagnosis
                                .problemsByNode()
                                .getOrDefault(node, Set.of())
                                .contains(problem.id()));
    }
}
