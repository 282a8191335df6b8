package dev.metallbj.lab.simulation.cluster;

import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The API server's objects at one resourceVersion. The collections are never modified.
 *
 * @param revision of the last change of any object
 * @param countedRevision of the last change of a Node, Service or EndpointSlice, the only kinds that speakers count
 * @param readySince the Ready nodes, each with the resourceVersion at which it became Ready
 * @param readySpeakers nodes whose speaker Pod is ready
 * @param containers the status of each node's speaker container
 * @param services by namespace/name
 */
public record ApiState(
        long revision,
        long countedRevision,
        SortedMap<String, NodeView> nodes,
        Map<String, String> readySince,
        Set<String> readySpeakers,
        SortedMap<String, String> containers,
        SortedMap<String, Service> services) {
    /** A Service with its endpoints, and the resourceVersion of the Service's last change. */
    public record Service(ServiceView view, long revision) {}

    static final ApiState EMPTY =
            new ApiState(0, 0, new TreeMap<>(), Map.of(), Set.of(), new TreeMap<>(), new TreeMap<>());

    Set<String> readyNodes() {
        return readySince.keySet();
    }

    public NodeView node(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    public ServiceView service(String key) {
        return Objects.requireNonNull(services.get(key)).view();
    }

    /** Whether MetalLB's rules allow the node to announce the Service. A cordon only lowers a node's rank. */
    public boolean isEligible(String node, String service) {
        return services.containsKey(service)
                && !node(node).isExcludedByLabel()
                && !node(node).networkUnavailable()
                && service(service).endpoints().anyServing()
                && service(service).canServeFrom(node);
    }

    /** What a speaker sees whose watch on the Services has read another state. */
    ApiState withServicesOf(ApiState other) {
        return new ApiState(
                Math.max(revision, other.revision),
                Math.max(countedRevision, other.countedRevision),
                nodes,
                readySince,
                readySpeakers,
                containers,
                other.services);
    }

    ApiState withNode(NodeView node) {
        return new ApiState(
                revision + 1,
                revision + 1,
                with(nodes, node.name(), node),
                readySince,
                readySpeakers,
                containers,
                services);
    }

    ApiState withReadiness(Set<String> newNodes, Set<String> newSpeakers) {
        return new ApiState(
                newNodes.equals(readyNodes()) ? revision : revision + 1,
                newNodes.equals(readyNodes()) ? countedRevision : revision + 1,
                nodes,
                newNodes.stream()
                        .collect(Collectors.toMap(
                                name -> name, name -> readySince.getOrDefault(name, Long.toString(revision)))),
                newSpeakers,
                containers,
                services);
    }

    ApiState withContainer(String node, String status) {
        return new ApiState(
                revision + 1,
                countedRevision,
                nodes,
                readySince,
                readySpeakers,
                with(containers, node, status),
                services);
    }

    /** A change that affects no election, such as that of an unrelated EndpointSlice. */
    ApiState withUnrelatedChange() {
        return new ApiState(revision + 1, revision + 1, nodes, readySince, readySpeakers, containers, services);
    }

    ApiState withService(ServiceView view) {
        return with(view.namespace() + "/" + view.name(), new Service(view, revision + 1));
    }

    ApiState withoutService(String key) {
        SortedMap<String, Service> rest = new TreeMap<>(services);
        rest.remove(key);
        return new ApiState(revision + 1, revision + 1, nodes, readySince, readySpeakers, containers, rest);
    }

    ApiState withEndpoints(String key, Endpoints endpoints) {
        Service before = Objects.requireNonNull(services.get(key));
        return with(key, new Service(before.view.withEndpoints(endpoints), before.revision));
    }

    private ApiState with(String key, Service service) {
        return new ApiState(
                revision + 1, revision + 1, nodes, readySince, readySpeakers, containers, with(services, key, service));
    }

    private static <T> SortedMap<String, T> with(SortedMap<String, T> map, String key, T value) {
        SortedMap<String, T> copy = new TreeMap<>(map);
        copy.put(key, value);
        return copy;
    }
}
