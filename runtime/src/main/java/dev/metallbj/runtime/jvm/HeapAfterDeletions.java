package dev.metallbj.runtime.jvm;

/**
 * Releases heap memory after most objects of a large cache have been deleted. An idle process may otherwise not collect
 * its old generation for days. Unlike {@link HeapAfterBurst}, it never adds a pause to a start or a failover. Not
 * thread-safe.
 */
public final class HeapAfterDeletions {
    /** Fewer objects take only a few MiB, which is not worth a pause. */
    private static final int MIN_DELETIONS = 1_000;

    private final Runnable fullCollection;
    private int peak;
    private int previous;

    /** @param fullCollection runs a full collection, as {@link System#gc} does */
    public HeapAfterDeletions(Runnable fullCollection) {
        this.fullCollection = fullCollection;
    }

    /**
     * Runs a full collection if the cache has lost half of its objects, and has stopped shrinking. Call it periodically.
     *
     * @param size the current number of objects
     */
    public void collectIfShrunk(int size) {
        peak = Math.max(peak, size);
        if (size >= previous && size <= peak / 2 && peak - size >= MIN_DELETIONS) {
            fullCollection.run();
            peak = size;
        }
        previous = size;
    }
}
