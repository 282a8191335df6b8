package dev.metallbj.lab.bench.resources;

/**
 * The number of objects in a cluster.
 *
 * @param services LoadBalancer Services
 * @param endpoints endpoints per Service, up to 100
 * @param nodes Node objects
 * @param pools pools, each with one advertisement
 */
record ClusterSize(int services, int endpoints, int nodes, int pools) {
    /** Multiplies the number of Services and pools. */
    ClusterSize times(int factor) {
        return new ClusterSize(services * factor, endpoints, nodes, pools * factor);
    }

    /** Multiplies the number of nodes. */
    ClusterSize timesNodes(int factor) {
        return new ClusterSize(services, endpoints, nodes * factor, pools);
    }

    @Override
    public String toString() {
        return "%,d Services, %,d endpoints, %,d nodes, %,d pools"
                .formatted(services, services * endpoints, nodes, pools);
    }
}
