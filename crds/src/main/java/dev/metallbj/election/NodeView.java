package dev.metallbj.election;

import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.Map;

/**
 * The Node fields that the election uses.
 *
 * @param networkUnavailable whether the {@code NetworkUnavailable} condition is {@code True}
 * @param unschedulable {@code spec.unschedulable}: the node is cordoned. The classic rules ignore it
 * @param addresses the first {@code InternalIP} of each family. Some cloud providers list load balancer IPs after them
 */
public record NodeView(
        String name,
        Map<String, String> labels,
        boolean networkUnavailable,
        boolean unschedulable,
        List<IpAddress> addresses) {
    /** A node with this label, whatever its value, takes no traffic from load balancers. */
    public static final String EXCLUDE_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";

    public NodeView {
        labels = Map.copyOf(labels);
        addresses = List.copyOf(addresses);
    }

    /** Creates a view of a node whose addresses are unknown. */
    public NodeView(String name, Map<String, String> labels, boolean networkUnavailable, boolean unschedulable) {
        this(name, labels, networkUnavailable, unschedulable, List.of());
    }

    public boolean isExcludedByLabel() {
        return labels.containsKey(EXCLUDE_LABEL);
    }
}
