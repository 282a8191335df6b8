package dev.metallbj.controller.placement.choice;

import java.util.Map;

/**
 * The properties of a node that determine whether it can be a home node.
 *
 * @param isUsable whether it is Ready and not cordoned
 */
public record NodeFacts(String name, Map<String, String> labels, boolean isUsable) {
    public NodeFacts {
        labels = Map.copyOf(labels);
    }
}
