package dev.metallbj.speaker.standin;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.link.Link;
import dev.metallbj.speaker.packet.MacAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Whether frames in another node's name pass the switches of a segment: port security, ARP inspection and filters against spoofing drop them. Known only by another speaker's
 * word, which is asked for before it matters, every ten minutes, and each time that this node stands in. What is closed is tried once a minute.
 */
final class Passages {
    /** Without a word for so long the frames do not pass, when clients wait and nothing is known. */
    static final long LIMIT = Duration.ofMillis(300).toNanos();

    /** When it was open before: a speaker on a tenth of a core may be late with its word. */
    static final long LIMIT_IF_OPEN = Duration.ofMillis(600).toNanos();

    /** When nobody waits. */
    static final long PATIENT_LIMIT = Duration.ofSeconds(3).toNanos();

    private static final long PAUSE = Duration.ofMillis(100).toNanos();
    private static final long AGAIN = Duration.ofMinutes(10).toNanos();
    private static final long AGAIN_IF_CLOSED = Duration.ofMinutes(1).toNanos();

    /** A speaker that has just started has nobody to try it with for a moment, and may have to stand in soon. */
    private static final long FIRST_WAIT = Duration.ofMillis(100).toNanos();

    private static final long LONGEST_WAIT = Duration.ofSeconds(30).toNanos();

    /** What is known of an interface. */
    enum Passage {
        /** Not tested, or nobody could have said. */
        UNKNOWN,
        OPEN,
        CLOSED
    }

    private static final class Segment {
        final String name;
        final MacAddress own;
        Passage passage = Passage.UNKNOWN;
        List<PassageTest> tests = List.of();
        long endsAt;
        long nextFrame;
        long againAt = Long.MIN_VALUE;
        long wait = FIRST_WAIT;

        /** Whether clients wait for the test that is under way: then it ends too soon to be sure. */
        boolean isUrgent;

        boolean isToldClosed;

        Segment(String name, MacAddress own) {
            this.name = name;
            this.own = own;
        }
    }

    private final Map<String, Segment> segments = new HashMap<>();
    private final Map<String, Boolean> news = new LinkedHashMap<>();
    private boolean changed;

    /**
     * These interfaces are open. One that was not may be plugged in elsewhere, so nothing is known of it.
     *
     * @param speakers hardware addresses of those that are live: nothing follows from the silence of others
     */
    void follow(Collection<Link> open, Set<MacAddress> speakers) {
        Set<String> names = new HashSet<>();
        for (Link link : open) {
            names.add(link.name());
            Segment known = segments.get(link.name());
            if (known == null || !known.own.equals(link.mac())) {
                forget(segments.put(link.name(), new Segment(link.name(), link.mac())));
            }
        }
        for (String gone : Set.copyOf(segments.keySet())) {
            if (!names.contains(gone)) {
                forget(segments.remove(gone));
            }
        }
        for (Segment segment : segments.values()) {
            if (!segment.tests.isEmpty()) {
                segment.tests = segment.tests.stream()
                        .filter(test -> speakers.contains(test.witness()))
                        .toList();
            }
        }
    }

    private void forget(@Nullable Segment before) {
        if (before != null && before.isToldClosed) {
            news.put(before.name, true);
        }
    }

    /** The interfaces behind which it is certain since the last call that such frames pass, or do not. */
    Map<String, Boolean> takeNews() {
        if (news.isEmpty()) {
            return Map.of();
        }
        Map<String, Boolean> taken = Map.copyOf(news);
        news.clear();
        return taken;
    }

    Passage of(String interfaceName) {
        Segment segment = segments.get(interfaceName);
        return segment == null ? Passage.UNKNOWN : segment.passage;
    }

    /** Whether a test is under way. */
    boolean isTested(String interfaceName) {
        Segment segment = segments.get(interfaceName);
        return segment != null && !segment.tests.isEmpty();
    }

    /** The interfaces that should be tested although nothing depends on it yet. */
    List<String> due(long now) {
        List<String> due = List.of();
        for (Map.Entry<String, Segment> one : segments.entrySet()) {
            Segment segment = one.getValue();
            if (segment.tests.isEmpty() && (segment.againAt == Long.MIN_VALUE || now - segment.againAt >= 0)) {
                due = due.isEmpty() ? new ArrayList<>() : due;
                due.add(one.getKey());
            }
        }
        return due;
    }

    /**
     * Begins a test, unless one is under way that is as urgent: the only witness of a routine test may be the speaker that leaves.
     *
     * @param mac of the node that has the address
     * @param witnesses speakers in the same segment; none = nothing happens
     * @param isUrgent whether clients wait for the outcome
     */
    void test(
            String interfaceName,
            IpAddress ip,
            MacAddress mac,
            Collection<MacAddress> witnesses,
            boolean isUrgent,
            long now) {
        Segment segment = segments.get(interfaceName);
        if (segment == null || witnesses.isEmpty() || !segment.tests.isEmpty() && (segment.isUrgent || !isUrgent)) {
            return;
        }
        List<PassageTest> tests = new ArrayList<>(witnesses.size());
        for (MacAddress witness : witnesses) {
            tests.add(new PassageTest(ip, mac, interfaceName, witness));
        }
        segment.tests = tests;
        segment.isUrgent = isUrgent;
        long limit = segment.passage == Passage.OPEN ? LIMIT_IF_OPEN : LIMIT;
        segment.endsAt = now + (isUrgent ? limit : PATIENT_LIMIT);
        segment.nextFrame = now;
        segment.againAt = now + AGAIN;
    }

    /** There was nobody to test it with; it is looked at again later. */
    void postpone(String interfaceName, long now) {
        Segment segment = segments.get(interfaceName);
        if (segment != null) {
            segment.againAt = now + segment.wait;
            segment.wait = Math.min(2 * segment.wait, LONGEST_WAIT);
        }
    }

    /** A frame of the interface with this address has come to another speaker. */
    void testified(MacAddress station) {
        for (Segment segment : segments.values()) {
            if (segment.own.equals(station)) {
                end(segment, Passage.OPEN);
            }
        }
    }

    /** Ends the tests that nobody has answered. */
    void conclude(long now) {
        for (Segment segment : segments.values()) {
            if (!segment.tests.isEmpty() && now - segment.endsAt >= 0) {
                end(segment, Passage.CLOSED);
                segment.againAt = now + AGAIN_IF_CLOSED;
            }
        }
    }

    private void end(Segment segment, Passage passage) {
        segment.tests = List.of();
        changed |= segment.passage != passage;
        segment.passage = passage;
        boolean isClosed = passage == Passage.CLOSED;
        if (isClosed != segment.isToldClosed && !(isClosed && segment.isUrgent)) {
            segment.isToldClosed = isClosed;
            news.put(segment.name, !isClosed);
        }
    }

    /** Whether something became open or closed since the last call. */
    boolean takeChanged() {
        boolean taken = changed;
        changed = false;
        return taken;
    }

    /** The frames that go out now. */
    List<PassageTest> collect(long now) {
        List<PassageTest> frames = List.of();
        for (Segment segment : segments.values()) {
            if (!segment.tests.isEmpty() && now - segment.nextFrame >= 0) {
                segment.nextFrame = now + PAUSE;
                frames = frames.isEmpty() ? new ArrayList<>() : frames;
                frames.addAll(segment.tests);
            }
        }
        return frames;
    }

    /** When there is something to do next. */
    long nextDue() {
        long next = Long.MAX_VALUE;
        for (Segment segment : segments.values()) {
            next = Math.min(
                    next, segment.tests.isEmpty() ? segment.againAt : Math.min(segment.nextFrame, segment.endsAt));
        }
        return next;
    }
}
