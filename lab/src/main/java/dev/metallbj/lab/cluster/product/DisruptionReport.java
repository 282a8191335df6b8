package dev.metallbj.lab.cluster.product;

import dev.metallbj.lab.probe.HttpReport;
import dev.metallbj.lab.probe.ResolutionReport;
import java.time.Duration;
import java.util.stream.IntStream;

/**
 * What a client observed during a disruption of the cluster.
 *
 * @param http its requests to the Service, one every 10 ms
 * @param arp its ARP requests for the Service's IP, one every 10 ms
 * @param took the time from the start of the disruption until recovery
 */
public record DisruptionReport(HttpReport http, ResolutionReport arp, Duration took) {
    /** The client's neighbor cache and the ARP probe see a move at slightly different times. */
    private static final long MOVE_MARGIN = Duration.ofMillis(100).toNanos();

    /** Returns whether every request succeeded. A connection that is open while its IP moves may break. */
    public boolean lostNothing() {
        return http.lost() == 0;
    }

    /** Like {@link #lostNothing}, but also accepts a handshake that was reset while the IP moved. */
    public boolean lostOnlyResetsDuringMoves() {
        return http.lost() == http.refused().stream().filter(this::isDuringMove).count();
    }

    private boolean isDuringMove(long time) {
        var owners = arp.owners();
        return IntStream.range(1, owners.size())
                .anyMatch(i -> time - owners.get(i - 1).until() >= -MOVE_MARGIN
                        && time - owners.get(i).from() <= MOVE_MARGIN);
    }

    /** Returns how often the IP moved to another node. */
    public int moves() {
        return Math.max(0, arp.owners().size() - 1);
    }

    /** Returns the longest time without an ARP reply, including the time after the last one. */
    public Duration outage() {
        return arp.longestSilence();
    }

    @Override
    public String toString() {
        return "HTTP: " + http + "; ARP: " + arp.sent() + " requests, " + arp.unanswered()
                + " unanswered, " + moves() + " moves, longest time without a reply "
                + outage().toMillis() + " ms" + describeFirstLoss();
    }

    /** Shows whether a move can have caused the loss. */
    private String describeFirstLoss() {
        if (moves() == 0 || lostNothing()) {
            return "";
        }
        long lost = http.answers().probes().stream()
                .filter(probe -> probe.answeredBy().isEmpty())
                .findFirst()
                .orElseThrow()
                .sentAt();
        long millis = Duration.ofNanos(lost - arp.owners().get(1).from()).toMillis();
        return "; first loss " + Math.abs(millis) + " ms " + (millis < 0 ? "before" : "after") + " the first move";
    }
}
