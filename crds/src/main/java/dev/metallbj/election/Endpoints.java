package dev.metallbj.election;

import java.util.HashSet;
import java.util.Set;

/**
 * A compact summary of a Service's EndpointSlices for the election.
 *
 * @param anyServing whether any endpoint can serve
 * @param servingNodes the nodes with an endpoint that can serve; some endpoints name no node
 * @param readyNodes those of them with an endpoint that is ready, rather than only serving while it terminates
 */
public record Endpoints(boolean anyServing, Set<String> servingNodes, Set<String> readyNodes) {
    /** No endpoint can serve. */
    public static final Endpoints NONE = new Endpoints(false, Set.of());

    public Endpoints {
        servingNodes = Set.copyOf(servingNodes);
        readyNodes = Set.copyOf(readyNodes);
    }

    /** Creates a summary in which every serving endpoint is ready. */
    public Endpoints(boolean anyServing, Set<String> servingNodes) {
        this(anyServing, servingNodes, servingNodes);
    }

    /** Summarizes the endpoints of all slices of one Service. */
    public static Endpoints of(Iterable<EndpointView> endpoints) {
        boolean anyServing = false;
        Set<String> nodes = new HashSet<>();
        Set<String> ready = new HashSet<>();
        for (EndpointView endpoint : endpoints) {
            if (endpoint.canServe()) {
                anyServing = true;
                endpoint.nodeName().ifPresent(nodes::add);
                if (endpoint.isReady()) {
                    endpoint.nodeName().ifPresent(ready::add);
                }
            }
        }
        return new Endpoints(anyServing, nodes, ready);
    }
}
