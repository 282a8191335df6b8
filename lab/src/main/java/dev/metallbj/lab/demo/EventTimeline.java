package dev.metallbj.lab.demo;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Records events with their time since the timeline was created. Not thread-safe. */
final class EventTimeline {
    private record Moment(long nanoTime, String what) {}

    private final long start = System.nanoTime();
    private final List<Moment> moments = new ArrayList<>();

    /** Records an event at the current time. */
    void add(String what) {
        add(System.nanoTime(), what);
    }

    /** Records an event at a {@link System#nanoTime} value. */
    void add(long nanoTime, String what) {
        moments.add(new Moment(nanoTime, what));
    }

    /** Returns the events in chronological order. */
    Table table() {
        Table table = new Table("TIME", "EVENT");
        moments.stream()
                .sorted(Comparator.comparingLong(Moment::nanoTime))
                .forEach(moment -> table.row(Durations.millis(Duration.ofNanos(moment.nanoTime - start)), moment.what));
        return table;
    }
}
