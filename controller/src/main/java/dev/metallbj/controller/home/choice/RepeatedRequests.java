package dev.metallbj.controller.home.choice;

import dev.metallbj.controller.allocator.ServiceKey;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Requests for a home that come again each time they have been answered. A program that puts its own text back, as GitOps does with what stands in Git,
 * would make the controller write without end; what it has written works without an answer too.
 *
 * <p>Time is an argument: monotonic nanoseconds.
 */
public final class RepeatedRequests {
    /** Answers to one text of one Service within {@link #WINDOW}. */
    static final int ANSWERS = 3;

    /** The period in which answers are counted. */
    public static final Duration WINDOW = Duration.ofSeconds(60);

    /** About 100 bytes each. One command may ask for all Services, and only the last of them are remembered then. */
    static final int REMEMBERED = 1_000;

    private record Answered(String text, long since, int times) {}

    private final LinkedHashMap<ServiceKey, Answered> answered = new LinkedHashMap<>();

    /** Whether to answer once more; counts as answered if so. */
    public boolean isToBeAnswered(ServiceKey service, String text, long now) {
        Answered before = answered.get(service);
        if (before == null || !before.text.equals(text) || now - before.since > WINDOW.toNanos()) {
            answered.remove(service);
            answered.put(service, new Answered(text, now, 1));
            forgetEldest();
            return true;
        }
        if (before.times >= ANSWERS) {
            return false;
        }
        answered.put(service, new Answered(text, before.since, before.times + 1));
        return true;
    }

    private void forgetEldest() {
        if (answered.size() > REMEMBERED) {
            Map.Entry<ServiceKey, Answered> eldest = answered.firstEntry();
            answered.remove(eldest.getKey());
        }
    }
}
