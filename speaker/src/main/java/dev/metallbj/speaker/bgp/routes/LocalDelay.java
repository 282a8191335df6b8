package dev.metallbj.speaker.bgp.routes;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Delays the route of a {@code Local} Service, so that kube-proxy has time to process its first local endpoint. Times
 * are monotonic nanoseconds.
 */
public final class LocalDelay {
    private final long delay;

    private final Map<String, Long> waiting = new HashMap<>();

    public LocalDelay(Duration delay) {
        this.delay = delay.toNanos();
    }

    /**
     * Returns whether the Service's route must wait. Call this for every decision about the Service.
     *
     * @param isNewLocalRoute whether the Service is {@code Local} and should be announced, but is not announced yet
     */
    public boolean shouldDelay(String service, boolean isNewLocalRoute, long now) {
        if (isNewLocalRoute && now < waiting.computeIfAbsent(service, _ -> now + delay)) {
            return true;
        }
        waiting.remove(service);
        return false;
    }
}
