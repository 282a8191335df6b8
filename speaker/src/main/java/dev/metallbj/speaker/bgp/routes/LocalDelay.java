package dev.metallbj.speaker.bgp.routes;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Holds the route of a {@code Local} Service back until kube-proxy has had time to learn of its first endpoint here. Times are monotonic nanoseconds. */
public final class LocalDelay {
    private final long delay;

    private final Map<String, Long> waiting = new HashMap<>();

    public LocalDelay(Duration delay) {
        this.delay = delay.toNanos();
    }

    /**
     * Whether the Service has to wait; asked at each decision about it.
     *
     * @param isNewLocalRoute whether it is {@code Local}, to be announced, and not announced yet
     */
    public boolean shouldDelay(String service, boolean isNewLocalRoute, long now) {
        if (isNewLocalRoute && now < waiting.computeIfAbsent(service, _ -> now + delay)) {
            return true;
        }
        waiting.remove(service);
        return false;
    }
}
