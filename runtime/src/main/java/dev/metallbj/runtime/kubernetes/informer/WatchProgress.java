package dev.metallbj.runtime.kubernetes.informer;

/**
 * How far one cache's listener has received the changes of its kind. All values are resourceVersions, and 0 before the
 * first list. Written by the client's callback thread, and read by any thread.
 */
public final class WatchProgress {
    private volatile long newest;
    private volatile long readUpTo;
    private volatile long listRevision;
    private volatile boolean isListing = true;

    WatchProgress() {}

    /** Returns the resourceVersion of the newest object or deletion received; 0 after a restore of etcd. */
    public long newest() {
        return newest;
    }

    /**
     * Returns the resourceVersion up to which the listener has received every change. It can exceed {@link #newest},
     * because a list also covers the deletions before it.
     */
    public long readUpTo() {
        return readUpTo;
    }

    long listRevision() {
        return listRevision;
    }

    void listStarted() {
        isListing = true;
    }

    void delivered(long revision) {
        if (isListing) {
            // A list is ordered by name, so older changes may still follow.
            newest = Math.max(newest, revision);
        } else {
            readUpTo = revision;
            newest = revision;
        }
    }

    void listEnded(long revision) {
        isListing = false;
        listRevision = revision;
        readUpTo = revision;
        if (newest > revision) {
            // etcd was restored. The list's own resourceVersion is no change that other watches would ever receive.
            newest = 0;
        }
    }
}
