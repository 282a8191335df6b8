package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.runtime.kubernetes.Listings;
import dev.metallbj.runtime.log.LogEvent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether a relist is in progress. A relist delivers Services in name order, so the new holder of an IP can
 * arrive before the deletion of the previous one. A decision in between would reject an IP that is free.
 */
public final class RelistTracker implements Listings.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(RelistTracker.class);

    private final ReconcilerThread thread;
    private final Runnable onStart;
    private final Runnable onEnd;
    // Used only on the reconciler thread.
    private boolean relisting;
    private int freed;

    /**
     * Starts without a relist in progress.
     *
     * @param onStart called on the reconciler thread before the relist's events
     * @param onEnd called on the reconciler thread after them
     */
    public RelistTracker(ReconcilerThread thread, Runnable onStart, Runnable onEnd) {
        this.thread = thread;
        this.onStart = onStart;
        this.onEnd = onEnd;
    }

    /**
     * Returns whether a relist is in progress, so that the cache may be incomplete. Call this on the reconciler thread.
     */
    public boolean isRelisting() {
        return relisting;
    }

    /**
     * Counts a deleted Service for the log. Call this on the reconciler thread.
     *
     * @param hadAddress whether the Service had an IP from a pool
     */
    public void serviceDeleted(boolean hadAddress) {
        if (relisting && hadAddress) {
            freed++;
        }
    }

    @Override
    public void listing() {
        thread.execute(() -> {
            if (!relisting) {
                relisting = true;
                onStart.run();
            }
        });
    }

    @Override
    public void complete() {
        thread.execute(() -> {
            if (relisting) {
                relisting = false;
                report();
                onEnd.run();
            }
        });
    }

    private void report() {
        if (freed > 0) {
            LOG.atInfo()
                    .addKeyValue("event", LogEvent.SERVICES_MISSED)
                    .addKeyValue("count", freed)
                    .log("Services with an IP were deleted while the watch was interrupted; their IPs"
                            + " have been released");
            freed = 0;
        }
    }
}
