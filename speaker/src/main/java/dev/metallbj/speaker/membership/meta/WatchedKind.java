package dev.metallbj.speaker.membership.meta;

/**
 * The kinds of API objects that the election reads. Each has a watch of its own, which can lag behind the others. The
 * order is part of the wire format.
 */
public enum WatchedKind {
    NODES,
    SERVICES,
    ENDPOINT_SLICES,
    POOLS,
    L2_ADVERTISEMENTS
}
