package dev.metallbj.controller.diagnosis.snapshot;

import dev.metallbj.config.IpFamily;
import dev.metallbj.election.Endpoints;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * A summary of a Service's EndpointSlices.
 *
 * @param serving the endpoints that can serve traffic
 * @param unreadyNodes the nodes with an endpoint that cannot serve traffic
 * @param hasPods whether any endpoint is not terminating, ready or not
 * @param ports the names of the ports that the serving endpoints have
 * @param families whether any endpoint serves, for each IP family that has an EndpointSlice
 * @param readyCounts the number of ready endpoints by node, up to {@link #SEVERAL}; the key is empty without a node
 */
public record EndpointInfo(
        Endpoints serving,
        Set<String> unreadyNodes,
        boolean hasPods,
        Set<String> ports,
        Map<IpFamily, Boolean> families,
        Map<String, Integer> readyCounts) {
    public static final EndpointInfo NONE =
            new EndpointInfo(Endpoints.NONE, Set.of(), false, Set.of(), Map.of(), Map.of());

    /** The highest count. With exact counts, fewer Services would share a summary. */
    private static final int SEVERAL = 2;

    /** Adds two values of {@link #readyCounts}. */
    public static int addCounts(int first, int second) {
        return Math.min(SEVERAL, first + second);
    }

    /** Returns the summary of all of a Service's slices. */
    public static EndpointInfo sum(List<EndpointInfo> slices) {
        Map<Set<IpFamily>, EndpointInfo> byFamily = new HashMap<>();
        slices.forEach(slice -> byFamily.merge(
                slice.families.keySet(), slice, (first, second) -> first.merge(second, EndpointInfo::addCounts)));
        // A dual-stack Pod has an endpoint in a slice of each family.
        return byFamily.values().stream()
                .reduce((first, second) -> first.merge(second, Math::max))
                .orElse(NONE);
    }

    private EndpointInfo merge(EndpointInfo other, BinaryOperator<Integer> mergeCounts) {
        Map<IpFamily, Boolean> merged = new HashMap<>(families);
        other.families.forEach((family, serves) -> merged.merge(family, serves, Boolean::logicalOr));
        Map<String, Integer> counts = new HashMap<>(readyCounts);
        other.readyCounts.forEach((node, count) -> counts.merge(node, count, mergeCounts));
        return new EndpointInfo(
                new Endpoints(
                        serving.anyServing() || other.serving.anyServing(),
                        union(serving.servingNodes(), other.serving.servingNodes()),
                        union(serving.readyNodes(), other.serving.readyNodes())),
                union(unreadyNodes, other.unreadyNodes),
                hasPods || other.hasPods,
                union(ports, other.ports),
                Map.copyOf(merged),
                Map.copyOf(counts));
    }

    private static Set<String> union(Set<String> first, Set<String> second) {
        Set<String> all = new HashSet<>(first);
        all.addAll(second);
        return Set.copyOf(all);
    }
}
