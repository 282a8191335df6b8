package dev.metallbj.speaker.layer2;

import dev.metallbj.runtime.http.Health;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Runs the {@link WarmUp} after a speaker's first announcements, and controls readiness. A rolling update stops the
 * next speaker as soon as this one is ready, and this one must then stand in for it. A throttled speaker cannot do that
 * for several seconds, so it becomes ready only after its startup work (behaviour 8.2). Used by the main thread.
 */
public final class StartupReadiness {
    /** A speaker that is always throttled must not block a rolling update. */
    private static final Duration MAX_READINESS_DELAY = Duration.ofSeconds(15);

    private final Health.Condition done;

    /** Keeps the speaker unready until {@link #finish} marks it ready. */
    public StartupReadiness(Health health) {
        done = health.condition("start", "not finished");
    }

    /**
     * Blocks until the warm-up is over.
     *
     * @param mayStandIn whether other speakers may need a stand-in; called once the announcer is ready
     */
    public void finish(AnnouncerLoop loop, BooleanSupplier mayStandIn) throws InterruptedException {
        ThrottlingDetector throttling = new ThrottlingDetector(System.nanoTime());
        while (!loop.awaitReady(ThrottlingDetector.INTERVAL)) {
            throttling.sample(System.nanoTime());
        }
        if (throttling.sample(System.nanoTime()) && mayStandIn.getAsBoolean()) {
            done.fails("announcing, but startup is still throttled by the CPU limit");
        } else {
            done.holds();
        }
        long end = System.nanoTime() + MAX_READINESS_DELAY.toNanos();
        WarmUp.run(() -> awaitSpareCpu(throttling, end));
        done.holds();
    }

    private static void awaitSpareCpu(ThrottlingDetector throttling, long end) throws InterruptedException {
        do {
            Thread.sleep(ThrottlingDetector.INTERVAL);
        } while (throttling.sample(System.nanoTime()) && System.nanoTime() - end < 0);
    }
}
