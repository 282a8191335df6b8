package dev.metallbj.speaker.cluster;

import static java.util.Objects.requireNonNullElse;

import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.Node;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The Node fields that the election needs. Written by the client's callback thread, and read by any thread. */
final class NodeTable {
    private final Map<String, NodeView> nodes = new ConcurrentHashMap<>();
    /** The Nodes that are not reported as NotReady, with the time of their last transition. */
    private final Map<String, String> readySince = new ConcurrentHashMap<>();

    private final String own;
    private final Runnable onChange;
    private volatile boolean hasBeenReady;
    private volatile Optional<String> ownUid = Optional.empty();

    /**
     * Creates an empty table.
     *
     * @param own this speaker's node name
     * @param onChange called for relevant changes of a Node, which excludes heartbeats
     */
    NodeTable(String own, Runnable onChange) {
        this.own = own;
        this.onChange = onChange;
    }

    /** Returns whether this speaker's Node has been Ready at any time since the speaker started. */
    boolean hasBeenReady() {
        return hasBeenReady;
    }

    /** Returns this speaker's Node; empty if it is unknown or deleted. */
    Optional<NodeView> own() {
        return Optional.ofNullable(nodes.get(own));
    }

    /** Returns the UID of this speaker's Node. */
    Optional<String> ownUid() {
        return ownUid;
    }

    Collection<NodeView> all() {
        return List.copyOf(nodes.values());
    }

    /** Returns whether the Node exists and is not reported as NotReady. */
    boolean isUp(String name) {
        return readySince.containsKey(name);
    }

    Map<String, String> readySince() {
        return Map.copyOf(readySince);
    }

    Collection<String> names() {
        return List.copyOf(nodes.keySet());
    }

    void accept(Change<Node> change) {
        NodeView before;
        NodeView after = null;
        String wasReadySince = readySince.get(change.key());
        if (change.kind() == Change.Kind.DELETED) {
            before = nodes.remove(change.key());
            readySince.remove(change.key());
        } else {
            after = view(change.key(), change.object());
            readySince.compute(
                    change.key(), (_, _) -> findReadySince(change.object()).orElse(null));
            before = nodes.put(change.key(), after);
        }
        if (change.key().equals(own)) {
            ownUid = Optional.ofNullable(change.object().getMetadata().getUid());
        }
        boolean isReadyNow =
                !hasBeenReady && change.key().equals(own) && change.object().isTrue("Ready");
        hasBeenReady |= isReadyNow;
        if (isReadyNow
                || !Objects.equals(wasReadySince, readySince.get(change.key()))
                || before == null
                || !before.equals(after)) {
            onChange.run();
        }
    }

    private static NodeView view(String name, Node node) {
        return new NodeView(
                name,
                requireNonNullElse(node.getMetadata().getLabels(), Map.of()),
                node.isTrue("NetworkUnavailable"),
                node.getSpec().unschedulable(),
                node.ownAddresses());
    }

    /** A Node without the condition counts as Ready. */
    private static Optional<String> findReadySince(Node node) {
        for (Condition condition : node.getStatus().conditions()) {
            if (condition.type().equals("Ready")) {
                return condition.status().equals("True")
                        ? Optional.of(condition.lastTransitionTime())
                        : Optional.empty();
            }
        }
        return Optional.of("");
    }
}
