package dev.metallbj.controller.home.choice;

import java.util.Map;

/**
 * The properties of a node that determine whether it can be a home node.
 *
 * @param name the Node's name
 * @param labels the Node's labels
 * @param isExcluded whether it has the exclusion label, which speakers can be configured to ignore
 * @param isUsable whether it is Ready and not cordoned
 */
public record NodeFacts(String name, Map<String, String> labels, boolean isExcluded, boolean isUsable) {
    /** A node with this label, whatever its value, takes no traffic from load balancers. */
    public static final String EXCLUDE_LABEL = "node.kubernetes.io/exclude-from-external-load-balancers";

    public NodeFacts {
        labels = Map.copyOf(labels); // no copy of what is one already
    }
}
