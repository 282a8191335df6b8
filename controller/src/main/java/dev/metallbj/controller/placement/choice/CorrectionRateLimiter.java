package dev.metallbj.controller.placement.choice;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.LinkedHashMap;

/**
 * Limits how often the controller corrects the same annotation value. A GitOps tool that restores its own value would
 * otherwise cause endless writes, and that value also works uncorrected.
 *
 * <p>Times are monotonic nanoseconds.
 */
public final class CorrectionRateLimiter {
    /** The number of corrections of one value on one Service within {@link #WINDOW}. */
    static final int MAX_CORRECTIONS = 3;

    /** The period in which corrections are counted. */
    public static final Duration WINDOW = Duration.ofSeconds(60);

    /** An entry takes about 100 bytes. One command can edit all Services, and only the latest are remembered then. */
    static final int MAX_TRACKED_SERVICES = 1_000;

    private record Corrections(String text, long since, int times) {}

    private final LinkedHashMap<ServiceKey, Corrections> corrections = new LinkedHashMap<>();

    /** Returns whether one more correction is allowed, and counts it if so. */
    public boolean tryAcquire(ServiceKey service, String text, long now) {
        Corrections before = corrections.get(service);
        if (before == null || !before.text.equals(text) || now - before.since > WINDOW.toNanos()) {
            corrections.remove(service);
            corrections.put(service, new Corrections(text, now, 1));
            if (corrections.size() > MAX_TRACKED_SERVICES) {
                corrections.pollFirstEntry();
            }
            return true;
        }
        if (before.times >= MAX_CORRECTIONS) {
            return false;
        }
        corrections.put(service, new Corrections(text, before.since, before.times + 1));
        return true;
    }
}
