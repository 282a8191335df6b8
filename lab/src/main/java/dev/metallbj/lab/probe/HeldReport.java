package dev.metallbj.lab.probe;

import java.util.List;
import java.util.Optional;

/**
 * The results of long-lived connections. Immutable.
 *
 * @param connections in the order in which they were opened
 */
public record HeldReport(List<Held> connections) {
    /**
     * One connection.
     *
     * @param ip the destination IP
     * @param answeredBy the body of its responses; empty before the first
     * @param answers the number of responses
     * @param failure why it broke; empty while it is open
     */
    public record Held(String ip, String answeredBy, int answers, Optional<String> failure) {}

    public HeldReport {
        connections = List.copyOf(connections);
    }

    /** Returns the connections that broke. */
    public List<Held> broken() {
        return connections.stream().filter(held -> held.failure.isPresent()).toList();
    }

    /** Returns a summary for failure messages. */
    @Override
    public String toString() {
        return connections.size() + " connections, "
                + connections.stream().mapToInt(Held::answers).sum() + " answers, " + broken().size() + " broken"
                + (broken().isEmpty() ? "" : ": " + broken());
    }
}
