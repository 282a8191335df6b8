package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.runtime.kubernetes.Listings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a relist is in progress. A relist delivers Services in name order, so the new holder of an IP can
 * arrive before the deletion of the previous one. A decision in between would reject an IP that is free.
 */
public final class RelistTracker implements Listings.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(RelistTracker.class);

    private final ReconcilerThread thread;
    private final Runnable begins;
    private final Runnable ends;
    // The reconciler's thread only.
    private boolean open;
    private int freed;

    /**
     * Starts without a relist in progress.
     *
     * @param begins called on the reconciler thread before the relist's events
     * @param ends called there after them
     */
    public RelistTracker(ReconcilerThread thread, Runnable begins, Runnable ends) {
        this.thread = thread;
        this.begins = begins;
        this.ends = ends;
    }

    /** Whether something may be missing; on the reconciler's thread. */
    public boolean isOpen() {
        return open;
    }

    /**
     * A Service is gone; on the reconciler's thread.
     *
     * @param hadAddress whether a controller of ours had given it one
     */
    public void gone(boolean hadAddress) {
        if (open && hadAddress) {
            freed++;
        }
    }

    @Override
    public void listing() {
        thread.execute(() -> {
            if (!open) {
                open = true;
                begins.run();
            }
        });
    }

    @Override
    public void complete() {
        thread.execute(() -> {
            if (open) {
                open = false;
                report();
                ends.run();
            }
        });
    }

    private void report() {
        if (freed > 0) {
            LOG.atInfo()
                    .addKeyValue("event", "servicesMissed")
                    .addKeyValue("count", freed)
                    .log("Services with an IP were deleted while the watch was interrupted; their IPs"
                            + " have been released");
            freed = 0;
        }
    }
}
