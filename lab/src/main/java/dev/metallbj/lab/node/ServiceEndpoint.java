package dev.metallbj.lab.node;

/** One endpoint of a Service, with the conditions of an EndpointSlice. */
public record ServiceEndpoint(Node node, boolean ready, boolean serving, boolean terminating) {
    /** Returns a ready endpoint. */
    public static ServiceEndpoint ready(Node node) {
        return new ServiceEndpoint(node, true, true, false);
    }

    /** Returns an endpoint that has started but is not ready. */
    public static ServiceEndpoint notReady(Node node) {
        return new ServiceEndpoint(node, false, false, false);
    }

    /** Returns a terminating endpoint that is still serving. */
    public static ServiceEndpoint terminating(Node node) {
        return new ServiceEndpoint(node, false, true, true);
    }
}
