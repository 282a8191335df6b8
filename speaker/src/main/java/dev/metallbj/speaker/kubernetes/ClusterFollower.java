package dev.metallbj.speaker.kubernetes;

/** Announces by another protocol than layer 2's, from the same caches. Is called on any thread, and must not block. */
public interface ClusterFollower {
    /** The Service with this namespace/name, or its endpoints. */
    void serviceChanged(String service);

    /** Nodes or pools, or everything has been read. */
    void clusterChanged();

    /** Whether addresses of the pool may be announced this way, on whatever node: then they need no L2Advertisement. */
    boolean mayAnnounce(String pool);
}
