package dev.metallbj.speaker.kubernetes;

import dev.metallbj.election.NodeView;
import dev.metallbj.runtime.kubernetes.Change;
import dev.metallbj.runtime.kubernetes.model.Condition;
import dev.metallbj.runtime.kubernetes.model.Node;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The nodes, as far as the election asks. Written by the client's callback thread, read by any. */
final class NodeTable {
    private final Map<String, NodeView> nodes = new ConcurrentHashMap<>();
    /** Those that Kubernetes says are not ready, or not heard from. */
    private final Set<String> down = ConcurrentHashMap.newKeySet();

    private final String own;
    private final Runnable onChange;
    private volatile boolean hasBeenReady;
    private volatile Optional<String> ownUid = Optional.empty();

    /**
     * Nothing is known yet.
     *
     * @param own name of this speaker's node
     * @param onChange called when a node changed in a way that can matter; heartbeats do not
     */
    NodeTable(String own, Runnable onChange) {
        this.own = own;
        this.onChange = onChange;
    }

    /** As {@link dev.metallbj.speaker.announce.decide.ClusterView#hasBeenReady}. */
    boolean hasBeenReady() {
        return hasBeenReady;
    }

    /** This speaker's own; empty when it is not known, or deleted. */
    Optional<NodeView> own() {
        return Optional.ofNullable(nodes.get(own));
    }

    /** The uid of its Node. */
    Optional<String> ownUid() {
        return ownUid;
    }

    Collection<NodeView> all() {
        return List.copyOf(nodes.values());
    }

    /** Whether there is a node of this name, and nobody says that it is not ready. */
    boolean isUp(String name) {
        return nodes.containsKey(name) && !down.contains(name);
    }

    Collection<String> names() {
        return List.copyOf(nodes.keySet());
    }

    void accept(Change<Node> change) {
        NodeView before;
        NodeView after = null;
        boolean wasUp = isUp(change.key());
        if (change.kind() == Change.Kind.DELETED) {
            before = nodes.remove(change.key());
            down.remove(change.key());
        } else {
            after = view(change.key(), change.object());
            before = nodes.put(change.key(), after);
            if (isDown(change.object().getStatus().conditions())) {
                down.add(change.key());
            } else {
                down.remove(change.key());
            }
        }
        if (change.key().equals(own)) {
            ownUid = Optional.ofNullable(change.object().getMetadata().getUid());
        }
        boolean isReadyNow =
                !hasBeenReady && change.key().equals(own) && change.object().isTrue("Ready");
        hasBeenReady |= isReadyNow;
        if (isReadyNow || wasUp != isUp(change.key()) || before == null || !before.equals(after)) {
            onChange.run();
        }
    }

    private static NodeView view(String name, Node node) {
        return new NodeView(
                name,
                Metadata.labels(node),
                node.isTrue("NetworkUnavailable"),
                node.getSpec().unschedulable(),
                node.ownAddresses());
    }

    private static boolean isDown(List<Condition> conditions) {
        return conditions.stream()
                .anyMatch(one -> one.type().equals("Ready") && !one.status().equals("True"));
    }
}
