package dev.metallbj.controller.overview.bgp;

import dev.metallbj.controller.overview.Level;
import dev.metallbj.controller.overview.Observed;
import dev.metallbj.controller.overview.row.PeerRow;
import dev.metallbj.controller.overview.row.SessionChange;
import dev.metallbj.controller.overview.seen.SeenSession;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The BGP sessions of a cluster. What a speaker reported before it stopped does not count: its sessions ended with it. */
public final class Sessions {
    private static final int CHANGES_OF_A_PEER = 20;

    private Sessions() {}

    /** Those of a node, in the order of their peers. */
    public static List<SeenSession> of(String node, Observed seen) {
        return speaks(node, seen) ? seen.bgp().sessions().getOrDefault(node, List.of()) : List.of();
    }

    /** All, in the order of their nodes. */
    public static List<SeenSession> all(Observed seen) {
        return seen.bgp().sessions().keySet().stream()
                .sorted()
                .flatMap(node -> of(node, seen).stream())
                .toList();
    }

    /** All, by the name of the BGPPeer; a peer without any has an empty list. */
    public static Map<String, List<SeenSession>> byPeer(Observed seen) {
        Map<String, List<SeenSession>> byPeer = new TreeMap<>();
        seen.bgp().peers().keySet().forEach(peer -> byPeer.put(peer, new ArrayList<>()));
        all(seen)
                .forEach(session -> byPeer.computeIfAbsent(session.peer(), _ -> new ArrayList<>())
                        .add(session));
        return byPeer;
    }

    /** What is shown of each BGPPeer, by its name. */
    public static Map<String, PeerRow> rows(Observed seen) {
        List<SessionChange> changes = changes(seen);
        Map<String, PeerRow> rows = new TreeMap<>();
        byPeer(seen)
                .forEach((peer, sessions) -> rows.put(
                        peer,
                        new PeerRow(
                                peer,
                                level(sessions),
                                sessions.isEmpty() ? "" : sessions.getFirst().router(),
                                sessions.size(),
                                (int) sessions.stream()
                                        .filter(SeenSession::isUp)
                                        .count(),
                                changes.stream()
                                        .filter(change -> change.peer().equals(peer))
                                        .limit(CHANGES_OF_A_PEER)
                                        .toList())));
        return rows;
    }

    /** Of a peer with these sessions: an error when all are down, since the router then has no route. */
    public static Level level(List<SeenSession> sessions) {
        if (sessions.stream().allMatch(SeenSession::isUp)) {
            return sessions.isEmpty() ? Level.WARNING : Level.OK;
        }
        return sessions.stream().anyMatch(SeenSession::isUp) ? Level.WARNING : Level.ERROR;
    }

    /** Those that Events tell of, the newest first. */
    public static List<SessionChange> changes(Observed seen) {
        return seen.events().stream()
                .filter(event -> event.kind().equals("BGPPeer"))
                .map(event -> new SessionChange(
                        event.time(),
                        event.object().substring(event.object().indexOf('/') + 1),
                        event.reason(),
                        event.message()))
                .toList();
    }

    /** Where no Pod of a speaker can be seen, their reports are believed. */
    static boolean speaks(String node, Observed seen) {
        SeenSpeaker speaker = seen.speakers().get(node);
        return speaker == null ? seen.speakers().isEmpty() : speaker.isReady();
    }
}
