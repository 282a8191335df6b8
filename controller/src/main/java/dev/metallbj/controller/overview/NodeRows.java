package dev.metallbj.controller.overview;

import dev.metallbj.config.L2Advertisement;
import dev.metallbj.config.LabelSelector;
import dev.metallbj.config.bgp.Advertisement;
import dev.metallbj.controller.overview.bgp.Sessions;
import dev.metallbj.controller.overview.row.NodeRow;
import dev.metallbj.controller.overview.row.NodeRow.Link;
import dev.metallbj.controller.overview.row.NodeRow.Speaker;
import dev.metallbj.controller.overview.row.NodeRow.State;
import dev.metallbj.controller.overview.seen.SeenNode;
import dev.metallbj.controller.overview.seen.SeenSession;
import dev.metallbj.controller.overview.seen.SeenSpeaker;
import dev.metallbj.controller.overview.seen.SeenState;
import dev.metallbj.election.NodeView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** What is shown of the nodes. */
public final class NodeRows {
    /** Why a node does not announce. */
    private record Obstacle(Level level, State state, String text) {}

    private NodeRows() {}

    /** @param addresses how many a node answers for */
    static Map<String, NodeRow> of(Observed seen, ToIntFunction<String> addresses) {
        Map<String, NodeRow> rows = new HashMap<>();
        seen.nodes().forEach((name, node) -> rows.put(name, row(node, seen, addresses.applyAsInt(name))));
        return rows;
    }

    private static NodeRow row(SeenNode node, Observed seen, int addresses) {
        Optional<SeenState> state = Optional.ofNullable(seen.states().get(node.name()));
        Optional<SeenSpeaker> pod = Optional.ofNullable(seen.speakers().get(node.name()));

        Optional<Speaker> speaker = pod.map(one -> new Speaker(
                one.pod(),
                state.map(SeenState::version)
                        .filter(version -> !version.isEmpty())
                        .orElse(one.version()),
                one.isReady()));
        Obstacle obstacle = obstacle(node, seen, pod)
                .orElse(new Obstacle(Level.OK, addresses > 0 ? State.ANNOUNCES : State.READY, ""));
        boolean announcesAnyway = addresses > 0 && obstacle.level == Level.OK;
        List<SeenSession> sessions = Sessions.of(node.name(), seen);
        return new NodeRow(
                node.name(),
                obstacle.level.or(sessions.stream().allMatch(SeenSession::isUp) ? Level.OK : Level.WARNING),
                announcesAnyway ? State.ANNOUNCES : obstacle.state,
                announcesAnyway ? "" : obstacle.text,
                addresses,
                links(node.name(), seen),
                speaker,
                sessions);
    }

    /** The interfaces of a node, as its speaker reports them. */
    public static List<Link> links(String node, Observed seen) {
        return Optional.ofNullable(seen.states().get(node)).stream()
                .flatMap(state -> state.links().stream())
                .map(one -> new Link(one.name(), one.mac(), one.up()))
                .toList();
    }

    private static Optional<Obstacle> obstacle(SeenNode node, Observed seen, Optional<SeenSpeaker> speaker) {
        if (!node.isReady()) {
            return out(Level.WARNING, "The node is not Ready.");
        }
        if (speaker.isEmpty()) {
            return seen.speakers().isEmpty() ? Optional.empty() : out(Level.OK, "No speaker runs here.");
        }
        if (!speaker.get().isReady()) {
            String problem = speaker.get().problem();
            return out(Level.WARNING, "Its speaker is not ready" + (problem.isEmpty() ? "." : ": " + problem + "."));
        }
        if (node.view().networkUnavailable()) {
            return out(Level.WARNING, "Its condition NetworkUnavailable is True, so other nodes announce.");
        }
        if (node.view().labels().containsKey(NodeView.EXCLUDE_LABEL)) {
            return out(Level.OK, "Its label " + NodeView.EXCLUDE_LABEL + " keeps it from announcing.");
        }
        List<List<LabelSelector>> selectors = Stream.concat(
                        seen.config().advertisements().stream().map(L2Advertisement::nodeSelectors),
                        seen.bgp().advertisements().stream().map(Advertisement::nodeSelectors))
                .toList();
        if (!selectors.isEmpty()
                && selectors.stream()
                        .noneMatch(
                                one -> LabelSelector.anyOrNone(one, node.view().labels()))) {
            return out(Level.OK, "No " + seen.bgp().advertisementKinds() + " selects it.");
        }
        return node.view().unschedulable()
                ? Optional.of(
                        new Obstacle(Level.OK, State.READY, "Cordoned: it announces only what no other node can."))
                : Optional.empty();
    }

    private static Optional<Obstacle> out(Level level, String text) {
        return Optional.of(new Obstacle(level, State.OUT, text));
    }
}
