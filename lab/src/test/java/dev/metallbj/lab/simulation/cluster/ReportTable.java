package dev.metallbj.lab.simulation.cluster;

import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One kind of status object in the API: for each node, the Services that its speaker has listed. */
final class ReportTable {
    private final SortedMap<String, Set<String>> byNode = new TreeMap<>();

    Set<String> services(String node) {
        return byNode.computeIfAbsent(node, _ -> new TreeSet<>());
    }

    Set<String> nodes(String service) {
        return byNode.keySet().stream()
                .filter(node -> services(node).contains(service))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Stores a node's list, and removes the Services that it has taken over from the lists of other nodes. */
    void write(String node, Set<String> services, Set<String> takenOver) {
        byNode.values().forEach(others -> others.removeAll(takenOver));
        byNode.put(node, new TreeSet<>(services));
    }
}
