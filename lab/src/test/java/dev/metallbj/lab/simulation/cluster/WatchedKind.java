package dev.metallbj.lab.simulation.cluster;

/** The watches of a speaker, each of which reconnects at its own time after an outage. */
public enum WatchedKind {
    /** The Nodes and the speaker Pods. */
    NODES,
    /** The Services and their EndpointSlices. */
    SERVICES
}
