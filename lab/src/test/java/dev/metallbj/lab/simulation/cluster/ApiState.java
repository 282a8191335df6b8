package dev.metallbj.lab.simulation.cluster;

import static dev.metallbj.speaker.membership.meta.WatchedKind.ENDPOINT_SLICES;
import static dev.metallbj.speaker.membership.meta.WatchedKind.NODES;
import static dev.metallbj.speaker.membership.meta.WatchedKind.SERVICES;

import dev.metallbj.election.Endpoints;
import dev.metallbj.election.NodeView;
import dev.metallbj.election.ServiceView;
import dev.metallbj.speaker.membership.meta.WatchedKind;
import java.util.HashMap;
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
 * @param revisions of the last change of each kind that has had one
 * @param readySince the Ready nodes, each with the resourceVersion at which it became Ready
 * @param readySpeakers nodes whose speaker Pod is ready
 * @param containers the status of each node's speaker container
 * @param services by namespace/name
 */
public record ApiState(
        long revision,
        Map<WatchedKind, Long> revisions,
        SortedMap<String, NodeView> nodes,
        Map<String, String> readySince,
        Set<String> readySpeakers,
        SortedMap<String, String> containers,
        SortedMap<String, Service> services) {
    /** A Service with its endpoints, and the resourceVersion of the Service's last change. */
    public record Service(ServiceView view, long revision) {
        Service withEndpoints(Endpoints endpoints) {
            return new Service(view.withEndpoints(endpoints), revision);
        }
    }

    static final ApiState EMPTY =
            new ApiState(0, Map.of(), new TreeMap<>(), Map.of(), Set.of(), new TreeMap<>(), new TreeMap<>());

    /** The resourceVersion of the last change of this kind, or 0. */
    public long revision(WatchedKind kind) {
        return revisions.getOrDefault(kind, 0L);
    }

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

    /** What a speaker sees whose watches on the Services and the EndpointSlices have read other states. */
    ApiState withServicesOf(ApiState ofServices, ApiState ofSlices) {
        if (ofServices.revision == revision && ofSlices.revision == revision) {
            return this;
        }
        SortedMap<String, Service> combined = new TreeMap<>(ofServices.services);
        combined.replaceAll((key, service) -> service.withEndpoints(ofSlices.endpoints(key)));
        return new ApiState(
                Math.max(revision, Math.max(ofServices.revision, ofSlices.revision)),
                Map.of(
                        NODES, revision(NODES),
                        SERVICES, ofServices.revision(SERVICES),
                        ENDPOINT_SLICES, ofSlices.revision(ENDPOINT_SLICES)),
                nodes,
                readySince,
                readySpeakers,
                containers,
                combined);
    }

    private Endpoints endpoints(String key) {
        return services.containsKey(key) ? service(key).endpoints() : new Endpoints(false, Set.of(), Set.of());
    }

    ApiState withNode(NodeView node) {
        return new ApiState(
                revision + 1,
                afterChangeOf(NODES),
                with(nodes, node.name(), node),
                readySince,
                readySpeakers,
                containers,
                services);
    }

    ApiState withReadiness(Set<String> newNodes, Set<String> newSpeakers) {
        return new ApiState(
                newNodes.equals(readyNodes()) ? revision : revision + 1,
                newNodes.equals(readyNodes()) ? revisions : afterChangeOf(NODES),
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
                revision + 1, revisions, nodes, readySince, readySpeakers, with(containers, node, status), services);
    }

    /** A change of an EndpointSlice that affects no election. */
    ApiState withUnrelatedChange() {
        return withServices(services, ENDPOINT_SLICES);
    }

    ApiState withService(ServiceView view) {
        String key = view.namespace() + "/" + view.name();
        SortedMap<String, Service> next = with(services, key, new Service(view, revision + 1));
        return view.endpoints().equals(endpoints(key))
                ? withServices(next, SERVICES)
                : withServices(next, SERVICES, ENDPOINT_SLICES);
    }

    ApiState withoutService(String key) {
        SortedMap<String, Service> rest = new TreeMap<>(services);
        rest.remove(key);
        return withServices(rest, SERVICES, ENDPOINT_SLICES);
    }

    ApiState withEndpoints(String key, Endpoints endpoints) {
        Service before = Objects.requireNonNull(services.get(key));
        return withServices(with(services, key, before.withEndpoints(endpoints)), ENDPOINT_SLICES);
    }

    private ApiState withServices(SortedMap<String, Service> next, WatchedKind... changed) {
        return new ApiState(revision + 1, afterChangeOf(changed), nodes, readySince, readySpeakers, containers, next);
    }

    private Map<WatchedKind, Long> afterChangeOf(WatchedKind... changed) {
        Map<WatchedKind, Long> next = new HashMap<>(revisions);
        for (WatchedKind kind : changed) {
            next.put(kind, revision + 1);
        }
        return next;
    }

    private static <T> SortedMap<String, T> with(SortedMap<String, T> map, String key, T value) {
        SortedMap<String, T> copy = new TreeMap<>(map);
        copy.put(key, value);
        return copy;
    }
}
