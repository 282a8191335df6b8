package dev.metallbj.controller.service.watch;

import dev.metallbj.controller.service.thread.ReconcilerThread;
import dev.metallbj.runtime.kubernetes.Listings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether something that the watch has missed is still to be told. After a gap all Services are listed anew, in the order of their names: one that
 * took over an address comes before the news that the one that had it is gone, and who decides between the two refuses what is free.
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
     * Without a gap.
     *
     * @param begins is called on the reconciler's thread before what comes of the gap
     * @param ends is called there after all of that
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
