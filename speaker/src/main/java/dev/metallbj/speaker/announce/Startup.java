package dev.metallbj.speaker.announce;

import dev.metallbj.runtime.http.Health;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * What follows a speaker's first announcements: the {@link WarmUp}, and readiness. A rolling update stops the next speaker as soon as this one is ready, and this one has to
 * stand in for it. Within a CPU quota it could not, for seconds, so there it is ready only when the work of its start is done (behaviour 8.2). For the main thread.
 */
public final class Startup {
    /** Within a CPU quota, the reports about what was announced at the start take the seconds after it. */
    private static final Duration WARM_UP_AFTER = Duration.ofSeconds(8);

    private static final Duration WARM_UP_PAUSE = Duration.ofMillis(500);

    /** A speaker that is always short of CPU must not hold up an update. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

    private final Health.Condition done;

    /** The speaker is not ready before {@link #finish} says so. */
    public Startup(Health health) {
        done = health.condition("start", "not finished");
    }

    /**
     * Blocks until the warm-up is over.
     *
     * @param mayStandIn whether there are speakers that may need this one; asked once the announcer is ready
     */
    public void finish(AnnouncerLoop loop, BooleanSupplier mayStandIn) throws InterruptedException {
        Throttling throttling = new Throttling(System.nanoTime());
        while (!loop.awaitReady(Throttling.INTERVAL)) {
            throttling.look(System.nanoTime());
        }
        if (throttling.look(System.nanoTime()) && mayStandIn.getAsBoolean()) {
            done.fails("announcing, but startup is still throttled by the CPU limit");
            long end = System.nanoTime() + LONGEST_WAIT.toNanos();
            WarmUp.run(() -> awaitSpareCpu(throttling, end));
            done.holds();
        } else {
            done.holds();
            Thread.sleep(WARM_UP_AFTER);
            WarmUp.run(() -> Thread.sleep(WARM_UP_PAUSE));
        }
    }

    private static void awaitSpareCpu(Throttling throttling, long end) throws InterruptedException {
        do {
            Thread.sleep(Throttling.INTERVAL);
        } while (throttling.look(System.nanoTime()) && System.nanoTime() - end < 0);
    }
}
