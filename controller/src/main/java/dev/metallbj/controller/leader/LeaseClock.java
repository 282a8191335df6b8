package dev.metallbj.controller.leader;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;

/**
 * Formats the timestamps of a Lease as Kubernetes MicroTime. They increase strictly, so that other replicas notice
 * every renewal. Not thread-safe.
 */
final class LeaseClock {

    // The API server requires exactly six fractional digits.
    private static final DateTimeFormatter MICRO_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private final Clock wall;
    private Instant last = Instant.MIN;

    LeaseClock(Clock wall) {
        this.wall = wall;
    }

    String next() {
        Instant now = wall.instant().truncatedTo(ChronoUnit.MICROS);
        last = now.isAfter(last) ? now : last.plus(1, ChronoUnit.MICROS);
        return MICRO_TIME.format(last);
    }
}
