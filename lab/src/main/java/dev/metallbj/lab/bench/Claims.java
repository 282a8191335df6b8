package dev.metallbj.lab.bench;

import dev.metallbj.lab.Lab;
import dev.metallbj.lab.probe.GratuitousArp;
import dev.metallbj.lab.probe.Wire;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Captures the gratuitous ARP frames that the lab's client receives until this object is closed. Not thread-safe. */
public final class Claims implements AutoCloseable {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final double NANOS_PER_MILLI = 1e6;

    /** Each round has one ARP reply and one ARP request per IP. */
    private static final int FRAMES_PER_ROUND = 2;

    private final Wire wire;
    private final Set<String> moved;

    /** Starts the capture. {@code moved} holds the IPs that are expected to be claimed. */
    public Claims(Lab lab, Set<String> moved) {
        this.wire = lab.client().capture("arp");
        this.moved = moved;
    }

    /**
     * Returns the times of the first round of frames.
     *
     * @param from the reference time, by {@link System#nanoTime}
     * @param limitMillis the target for the last frame of the round
     */
    public List<Measure> measures(long from, double limitMillis) {
        List<Long> replies = new ArrayList<>();
        List<Long> round = new ArrayList<>();
        timesByAddress().values().forEach(times -> {
            replies.add(times.getFirst());
            round.addAll(times.subList(0, Math.min(FRAMES_PER_ROUND, times.size())));
        });
        if (replies.size() < moved.size()) {
            throw new IllegalStateException(
                    "only " + replies.size() + " of " + moved.size() + " addresses were claimed");
        }
        replies.sort(null);
        round.sort(null);
        return List.of(
                Measure.of("first claim", (replies.getFirst() - from) / NANOS_PER_MILLI, "ms"),
                Measure.of("each claimed", (replies.getLast() - from) / NANOS_PER_MILLI, "ms")
                        .below(limitMillis),
                Measure.of("first round", (round.getLast() - from) / NANOS_PER_MILLI, "ms")
                        .below(limitMillis));
    }

    /** Returns the peak number of frames per second after the first round. */
    public Measure laterInASecond() {
        List<Long> later = new ArrayList<>();
        timesByAddress()
                .values()
                .forEach(times -> later.addAll(times.subList(Math.min(FRAMES_PER_ROUND, times.size()), times.size())));
        return Measure.of("later frames in a second, most", mostInASecond(later), "");
    }

    /**
     * Returns the largest number of these {@link System#nanoTime} values, in any order, that fall within one second.
     */
    public static int mostInASecond(List<Long> times) {
        List<Long> sorted = times.stream().sorted().toList();
        int most = 0;
        int begin = 0;
        for (int i = 0; i < sorted.size(); i++) {
            while (sorted.get(i) - sorted.get(begin) >= NANOS_PER_SECOND) {
                begin++;
            }
            most = Math.max(most, i - begin + 1);
        }
        return most;
    }

    /** Counts the frames for IPs that did not move. */
    public Measure forOthers() {
        long others = claims().stream()
                .filter(claim -> !moved.contains(claim.ip().toString()))
                .count();
        return Measure.of("frames for others", (double) others, "");
    }

    private Map<String, List<Long>> timesByAddress() {
        Map<String, List<Long>> times = new HashMap<>();
        for (GratuitousArp claim : claims()) {
            String ip = claim.ip().toString();
            if (moved.contains(ip)) {
                times.computeIfAbsent(ip, _ -> new ArrayList<>()).add(claim.nanoTime());
            }
        }
        return times;
    }

    private List<GratuitousArp> claims() {
        return wire.frames().stream()
                .flatMap(frame -> GratuitousArp.of(frame).stream())
                .toList();
    }

    @Override
    public void close() {
        wire.close();
    }
}
