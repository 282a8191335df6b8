package dev.metallbj.controller.overview.watch;

import dev.metallbj.controller.overview.seen.SeenEvent;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The last Events, whatever the order in which they are told of. Any thread. */
final class LastEvents implements Feed.Sink<EventObject> {
    /** After the failover of a node there may be thousands, which are all alike. */
    private static final int MOST = 1_000;

    private record Place(Instant time, String key) implements Comparable<Place> {
        private static final Comparator<Place> ORDER =
                Comparator.comparing(Place::time).thenComparing(Place::key);

        @Override
        public int compareTo(Place other) {
            return ORDER.compare(this, other);
        }
    }

    private final TreeMap<Place, SeenEvent> events = new TreeMap<>();
    private final Map<String, Place> places = new HashMap<>();
    private Optional<List<SeenEvent>> told = Optional.empty();

    @Override
    public void restart() {
        // What has happened stays true, also when its Event has expired meanwhile.
    }

    @Override
    public synchronized void put(EventObject event) {
        if (event.isRouteAnnounced()) {
            return; // they would crowd out the moves
        }
        remove(event);
        Place place = new Place(event.time(), event.key());
        places.put(event.key(), place);
        events.put(place, event.seen());
        if (events.size() > MOST) {
            places.remove(events.pollFirstEntry().getKey().key());
        }
    }

    @Override
    public synchronized void remove(EventObject event) {
        told = Optional.empty();
        Optional.ofNullable(places.remove(event.key())).ifPresent(events::remove);
    }

    /** The newest first; the same object as long as they are the same. */
    synchronized List<SeenEvent> all() {
        List<SeenEvent> all =
                told.orElseGet(() -> List.copyOf(events.descendingMap().values()));
        told = Optional.of(all);
        return all;
    }
}
