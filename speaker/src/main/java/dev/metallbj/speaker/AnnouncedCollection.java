package dev.metallbj.speaker;

import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Runs a full garbage collection after asking the other speakers and the routers to tolerate its pause, which they could
 * otherwise mistake for a failure. Blocks the calling thread for a few seconds.
 */
final class AnnouncedCollection implements Runnable {
    /** A collection takes about 0.1 s. The default failover time and BFD timers tolerate this, and do not change. */
    private static final Duration MAX_PAUSE = Duration.ofMillis(300);

    /** A limit of 100m makes the pause ten times as long. A starting speaker asks for the same time. */
    private static final Duration MAX_THROTTLED_PAUSE = Duration.ofMillis(4_500);

    /** Lets gossip and a BFD poll sequence deliver the request. */
    private static final Duration NOTICE_TIME = Duration.ofSeconds(2);

    private final Duration pause;
    private final List<Consumer<Duration>> protocols;

    /**
     * Creates the task.
     *
     * @param isThrottled whether the process has a tight CPU limit
     * @param protocols each receives the pause to expect, and zero afterwards
     */
    AnnouncedCollection(boolean isThrottled, List<Consumer<Duration>> protocols) {
        this.pause = isThrottled ? MAX_THROTTLED_PAUSE : MAX_PAUSE;
        this.protocols = protocols;
    }

    @Override
    public void run() {
        protocols.forEach(protocol -> protocol.accept(pause));
        try {
            Thread.sleep(NOTICE_TIME);
            System.gc();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            protocols.forEach(protocol -> protocol.accept(Duration.ZERO));
        }
    }
}
