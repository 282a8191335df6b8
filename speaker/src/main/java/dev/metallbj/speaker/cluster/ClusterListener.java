package dev.metallbj.speaker.cluster;

/**
 * A listener that announces Services by another protocol from the same caches. It is called on any thread and must not
 * block.
 */
public interface ClusterListener {
    /** Called when the Service with this namespace/name, or its endpoints, changed. */
    void serviceChanged(String service);

    /** Called when Nodes, speaker Pods or pools changed, or the caches have synced. */
    void clusterChanged();

    /** Returns whether any node may announce the pool by this protocol, in which case it needs no L2Advertisement. */
    boolean mayAnnounce(String pool);
}
