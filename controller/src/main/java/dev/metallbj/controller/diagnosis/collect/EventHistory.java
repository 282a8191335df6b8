package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.IpChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Keeps the most recent Events, in time order. When an Event is repeated or expires, its earlier occurrences stay in
 * the history. Any thread.
 */
final class EventHistory implements ResourceFeed.Sink<SlimEvent> {
    /** A failover can cause thousands of similar Events. */
    private static final int MAX_EVENTS = 1_000;

    private record Occurrence(Instant time, String key) {}

    private final TreeMap<Occurrence, EventInfo> events =
            new TreeMap<>(Comparator.comparing(Occurrence::time).thenComparing(Occurrence::key));

    @Override
    public void beginRelist() {}

    @Override
    public synchronized void put(SlimEvent event) {
        EventInfo info = event.info();
        // Every Service has these Events, which would displace the moves.
        boolean isFirstIp =
                info.reason().equals(IpChange.REASON) && IpChange.of(info).isEmpty();
        if (!event.isBgpAdvertisement() && !isFirstIp) {
            events.put(new Occurrence(info.time(), event.key()), info);
            if (events.size() > MAX_EVENTS) {
                events.pollFirstEntry();
            }
        }
    }

    @Override
    public void remove(SlimEvent event) {}

    /** Returns the Events, newest first. */
    synchronized List<EventInfo> all() {
        return List.copyOf(events.descendingMap().values());
    }
}
