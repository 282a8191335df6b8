package dev.metallbj.controller.home.choice;

import dev.metallbj.config.L2Advertisement;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes that can announce, according to the Kubernetes API. Immutable.
 *
 * @param nodes all nodes, by name
 * @param speaking the names of the nodes with a ready speaker
 * @param advertisements the advertisements in effect
 */
public record Announcers(Map<String, NodeFacts> nodes, Set<String> speaking, List<L2Advertisement> advertisements) {
    public Announcers {
        nodes = Map.copyOf(nodes);
        speaking = Set.copyOf(speaking);
        advertisements = List.copyOf(advertisements);
    }
}
