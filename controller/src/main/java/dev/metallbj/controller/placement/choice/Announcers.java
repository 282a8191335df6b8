package dev.metallbj.controller.placement.choice;

import dev.metallbj.config.Layer2Advertisement;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The nodes that can announce, according to the Kubernetes API. Immutable.
 *
 * @param nodes all nodes, by name
 * @param readySpeakers the names of the nodes with a ready speaker
 * @param advertisements the advertisements in effect
 */
public record Announcers(
        Map<String, NodeFacts> nodes, Set<String> readySpeakers, List<Layer2Advertisement> advertisements) {
    public Announcers {
        nodes = Map.copyOf(nodes);
        readySpeakers = Set.copyOf(readySpeakers);
        advertisements = List.copyOf(advertisements);
    }
}
