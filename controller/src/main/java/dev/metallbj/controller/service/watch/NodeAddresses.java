package dev.metallbj.controller.service.watch;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.Change;
import dev.metallbj.runtime.kubernetes.Informers;
import dev.metallbj.runtime.kubernetes.ObjectCache;
import dev.metallbj.runtime.kubernetes.Selection;
import dev.metallbj.runtime.kubernetes.WatchRights;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.NodeAddress;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The controller's only watch of Nodes, which also collects their {@code status.addresses}. It is separate from the
 * other watches, so that IP assignment works without permission to list Nodes.
 */
public final class NodeAddresses implements AutoCloseable {
    private static final Selection<Node> NODES = Selection.everywhere(Node.class);

    private final Informers informers;
    private final ObjectCache<Node> cache;
    private final Consumer<Map<IpAddress, String>> listener;
    // The client's callback thread only.
    private final Map<String, Set<IpAddress>> byNode = new HashMap<>();
    private boolean read;
    private volatile Map<IpAddress, String> all = Map.of();

    /**
     * Creates the watch without starting it. Both callbacks run on the client's thread and must not block.
     *
     * @param nodes receives every change of a Node, before {@code listener} does
     * @param listener receives all node IPs with their node names whenever they change
     */
    public NodeAddresses(
            KubernetesClient client, Consumer<Change<Node>> nodes, Consumer<Map<IpAddress, String>> listener) {
        this.listener = listener;
        informers = new Informers(client);
        cache = informers.add(NODES, NodeAddresses::trim, change -> {
            nodes.accept(change);
            changed(change);
        });
    }

    /** Begins to watch; returns at once. */
    public void start(WatchRights rights) {
        rights.whenGranted(
                NODES,
                "Services may be assigned IPs that belong to nodes, and the controller chooses no home nodes",
                () -> informers.start(() -> {
                    read = true;
                    publish();
                }));
    }

    /** As last seen; none before they are read. Any thread. */
    public Map<IpAddress, String> all() {
        return all;
    }

    /** Every Node as last seen. Any thread. */
    public void forEach(Consumer<Node> reader) {
        cache.forEach(reader);
    }

    /** The same as long as no Node has come, changed or gone. Any thread. */
    public long changes() {
        return cache.changes();
    }

    private void changed(Change<Node> change) {
        Set<IpAddress> now = change.kind() == Change.Kind.DELETED ? Set.of() : addresses(change.object());
        Set<IpAddress> before = byNode.getOrDefault(change.key(), Set.of());
        if (now.isEmpty()) {
            byNode.remove(change.key());
        } else {
            byNode.put(change.key(), now);
        }
        if (read && !now.equals(before)) {
            publish();
        }
    }

    private void publish() {
        Map<IpAddress, String> next = new HashMap<>();
        byNode.forEach((node, addresses) -> addresses.forEach(address -> next.put(address, node)));
        all = Map.copyOf(next);
        listener.accept(all);
    }

    private static Set<IpAddress> addresses(Node node) {
        Set<IpAddress> addresses = new HashSet<>();
        for (NodeAddress entry : node.getStatus().addresses()) {
            IpAddress.tryParse(entry.address()).ifPresent(addresses::add); // others are names
        }
        return addresses;
    }

    /** Most label strings are equal across nodes, and this map takes a third of the memory of the usual one. */
    private static void trim(Node node) {
        Map<String, String> labels = node.getMetadata().getLabels();
        node.getMetadata().setLabels(labels == null ? Map.of() : Map.copyOf(labels));
        node.getMetadata().setAnnotations(Map.of());
    }

    @Override
    public void close() {
        informers.close();
    }
}
