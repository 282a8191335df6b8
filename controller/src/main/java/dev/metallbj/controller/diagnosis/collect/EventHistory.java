package dev.metallbj.controller.diagnosis.collect;

import dev.metallbj.controller.diagnosis.snapshot.EventInfo;
import dev.metallbj.controller.diagnosis.snapshot.EventInfo.NodeChange;
import dev.metallbj.controller.diagnosis.snapshot.IpChange;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps the most recent Events, in time order. An Event that expires stays in the history. Any thread.
 *
 * <p>First announcements have their own limit, so that creating Services or restarting speakers displaces no failover.
 */
final class EventHistory implements ResourceFeed.Sink<SlimEvent> {
    /** The limit of each group. A failover can cause thousands of similar Events. */
    private static final int MAX_EVENTS = 1_000;

    private record Occurrence(Instant time, String key) {}

    private static final Comparator<Occurrence> ORDER =
            Comparator.comparing(Occurrence::time).thenComparing(Occurrence::key);

    private final TreeMap<Occurrence, EventInfo> changes = new TreeMap<>(ORDER);
    private final TreeMap<Occurrence, EventInfo> firstAnnouncements = new TreeMap<>(ORDER);

    @Override
    public void beginRelist() {}

    @Override
    public synchronized void put(SlimEvent event) {
        EventInfo info = event.info();
        // Every Service has these Events, which would displace the moves.
        boolean isFirstIp =
                info.reason().equals(IpChange.REASON) && IpChange.of(info).isEmpty();
        if (event.isBgpAdvertisement() || isFirstIp) {
            return;
        }
        Occurrence occurrence = new Occurrence(info.exactTime(), event.key());
        if (!info.isFirstAnnouncement()) {
            addChange(occurrence, info);
            return;
        }
        firstAnnouncements.put(occurrence, info);
        if (firstAnnouncements.size() > MAX_EVENTS) {
            Map.Entry<Occurrence, EventInfo> oldest = firstAnnouncements.pollFirstEntry();
            if (isNeeded(oldest.getKey(), oldest.getValue())) {
                addChange(oldest.getKey(), oldest.getValue());
            }
        }
    }

    private void addChange(Occurrence occurrence, EventInfo info) {
        changes.put(occurrence, info);
        if (changes.size() > MAX_EVENTS) {
            changes.pollFirstEntry();
        }
    }

    /** Returns whether the announcement ends an outage or follows one of another node, which would seem to last. */
    private boolean isNeeded(Occurrence occurrence, EventInfo announcement) {
        for (EventInfo earlier :
                changes.headMap(occurrence, false).descendingMap().values()) {
            if (earlier.uid().equals(announcement.uid())) {
                return !earlier.move()
                        .map(NodeChange::to)
                        .equals(announcement.move().map(NodeChange::to));
            }
        }
        return false;
    }

    @Override
    public void remove(SlimEvent event) {}

    /** Returns the Events, newest first. */
    synchronized List<EventInfo> all() {
        TreeMap<Occurrence, EventInfo> all = new TreeMap<>(changes);
        all.putAll(firstAnnouncements);
        return List.copyOf(all.descendingMap().values());
    }
}
