package dev.metallbj.election;

import dev.metallbj.config.IpAddress;
import java.util.List;
import java.util.Map;

/**
 * What the election knows of a node.
 *
 * @param name of the Node object
 * @param labels of the Node object
 * @param networkUnavailable whether the condition {@code NetworkUnavailable} is {@code True}; {@code Unknown} or none is not
 * @param unschedulable {@code spec.unschedulable}: the node is cordoned; classic rules do not look at it
 * @param addresses its own, by which Kubernetes knows it: the first {@code InternalIP} of each family. Some cloud providers list those of load
 *     balancers after them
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

    /** A node whose addresses are not known. */
    public NodeView(String name, Map<String, String> labels, boolean networkUnavailable, boolean unschedulable) {
        this(name, labels, networkUnavailable, unschedulable, List.of());
    }

    public boolean isExcludedByLabel() {
        return labels.containsKey(EXCLUDE_LABEL);
    }
}
