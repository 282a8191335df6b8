package dev.metallbj.lab.node;

/** One endpoint of a Service, with the conditions of an EndpointSlice. */
public record ServiceEndpoint(LabNode node, boolean ready, boolean serving, boolean terminating) {
    /** Returns a ready endpoint. */
    public static ServiceEndpoint ready(LabNode node) {
        return new ServiceEndpoint(node, true, true, false);
    }

    /** Returns an endpoint that has started but is not ready. */
    public static ServiceEndpoint notReady(LabNode node) {
        return new ServiceEndpoint(node, false, false, false);
    }

    /** Returns a terminating endpoint that is still serving. */
    public static ServiceEndpoint terminating(LabNode node) {
        return new ServiceEndpoint(node, false, true, true);
    }
}
