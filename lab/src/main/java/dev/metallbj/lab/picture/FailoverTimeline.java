package dev.metallbj.lab.picture;

import java.util.Comparator;
import java.util.List;

/**
 * The events between the last response of an unplugged node and the first response of its successor.
 *
 * @param ip the IP that moved
 * @param from the unplugged node
 * @param to the node that took over
 * @param moments in chronological order, from time 0 until the client gets a response again
 */
public record FailoverTimeline(String ip, String from, String to, List<Moment> moments) {
    /**
     * One event.
     *
     * @param millis the time since the old node's last response
     * @param what a description of about forty characters
     */
    public record Moment(int millis, String what) {}

    public FailoverTimeline {
        moments =
                moments.stream().sorted(Comparator.comparingInt(Moment::millis)).toList();
    }

    /** Returns the client's outage in milliseconds. */
    public int outageMillis() {
        return moments.getLast().millis();
    }
}
