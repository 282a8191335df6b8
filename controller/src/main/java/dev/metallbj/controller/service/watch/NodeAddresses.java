package dev.metallbj.controller.service.watch;

import dev.metallbj.config.IpAddress;
import dev.metallbj.runtime.kubernetes.informer.Change;
import dev.metallbj.runtime.kubernetes.informer.Informers;
import dev.metallbj.runtime.kubernetes.informer.ObjectCache;
import dev.metallbj.runtime.kubernetes.informer.Selection;
import dev.metallbj.runtime.kubernetes.informer.WatchPermissions;
import dev.metallbj.runtime.kubernetes.model.Node;
import dev.metallbj.runtime.kubernetes.model.Node.NodeAddress;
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
    // These two fields are used only on the client's callback thread.
    private final Map<String, Set<IpAddress>> byNode = new HashMap<>();
    private boolean synced;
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

    /** Returns whether RBAC denies the watch. Any thread. */
    public static boolean isForbidden(WatchPermissions permissions) {
        return permissions.isAwaited("watch", NODES);
    }

    /** Starts the watch and returns at once. */
    public void start(WatchPermissions permissions) {
        permissions.whenGranted(
                NODES,
                "Services may be assigned IPs that belong to nodes, and the controller chooses no home nodes",
                () -> informers.start(() -> {
                    synced = true;
                    publish();
                }));
    }

    /** Returns the node name for each node IP; empty until the Nodes are synced. Any thread. */
    public Map<IpAddress, String> all() {
        return all;
    }

    /** Returns whether the Nodes have been listed. Any thread. */
    public boolean isSynced() {
        return cache.synced();
    }

    /** Visits every cached Node. Any thread. */
    public void forEach(Consumer<Node> reader) {
        cache.forEach(reader);
    }

    /** Returns a counter that changes whenever a Node is created, changed or deleted. Any thread. */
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
        if (synced && !now.equals(before)) {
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
            IpAddress.tryParse(entry.address()).ifPresent(addresses::add); // The other entries are host names.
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
