package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.IpAddress;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * Schedules gratuitous ARP and unsolicited neighbor advertisements (behaviour 6.2). Pure: it takes the time and returns
 * the frames to send.
 *
 * <p>A burst has five rounds, at 0, 1.1, 2.2, 3.3 and 4.4 s. A round is an ARP reply and an ARP request on one
 * interface, or one advertisement, which is queued like an ARP reply. Each interface has its own rate limits. First
 * rounds are sent at 4,000 frames/s, with all replies before any request, because the reply is what moves clients.
 * Later rounds are sent at 500 frames/s, and are delayed if there are more frames than that.
 *
 * <p>Times come from {@link System#nanoTime} or any clock that does not wrap within a burst. Not thread-safe.
 */
final class GratuitousSchedule {
    /**
     * The two ARP forms and the NDP form. Linux accepts either ARP form, older devices only one (RFC 5227 section 3).
     */
    enum Form {
        REPLY,
        REQUEST,
        /** RFC 4861 section 7.2.6. */
        ADVERTISEMENT
    }

    /** One frame that is due. */
    record Frame(IpAddress ip, int interfaceIndex, Form form) {}

    /** Returned by {@link #nextDue} when nothing is scheduled. */
    static final long NEVER = Long.MAX_VALUE;

    private static final long ROUND_NANOS = 1_100_000_000L;
    private static final int ROUNDS = 5;
    private static final int DEFENSE_ROUNDS = 4;
    private static final long DEFENSE_DELAY = 300_000_000L;
    private static final long COLLISION_WINDOW = 50_000_000L;
    /** A loop iteration costs far more CPU time than a frame. */
    private static final int FRAMES_PER_WAKEUP = 4;
    /** The slack covers the 32 IPs that one iteration takes over, so that claims keep up under a CPU limit. */
    private static final RateLimit FIRST_ROUND = new RateLimit(250_000L, 8_000_000L);

    private static final RateLimit LATER_ROUNDS = new RateLimit(2_000_000L, 10_000_000L);

    /** A rate limit of one frame per {@code interval}. A late caller may catch up by at most {@code slack}. */
    private record RateLimit(long interval, long slack) {
        /** Returns when to continue with a backlog, given the time at which its next frame is allowed. */
        long batchAt(long free) {
            return free + (FRAMES_PER_WAKEUP - 1) * interval;
        }
    }

    private record Key(IpAddress ip, int interfaceIndex) {}

    private static final class Burst {
        final Key key;
        final long order;
        int roundsLeft;
        long due;

        /** Whether another speaker claimed the IP just before this round, so that clients may get that claim last. */
        boolean collided;

        Form next;

        Burst(Key key, long order, int roundsLeft, long due) {
            this.key = key;
            this.order = order;
            this.roundsLeft = roundsLeft;
            this.due = due;
            this.next = firstForm();
        }

        Form firstForm() {
            return key.ip.isV4() ? Form.REPLY : Form.ADVERTISEMENT;
        }
    }

    /** The queues of one interface. */
    private static final class InterfaceQueues {
        final ArrayDeque<Burst> firstReplies = new ArrayDeque<>();
        final ArrayDeque<Burst> firstRequests = new ArrayDeque<>();
        final PriorityQueue<Burst> later = new PriorityQueue<>(
                (a, b) -> a.due != b.due ? Long.compare(a.due, b.due) : Long.compare(a.order, b.order));
        long firstFree = Long.MIN_VALUE;
        long laterFree = Long.MIN_VALUE;

        boolean isEmpty() {
            return firstReplies.isEmpty() && firstRequests.isEmpty() && later.isEmpty();
        }
    }

    // The active burst for each IP and interface. A queued burst that is missing here was canceled and is skipped.
    private final Map<Key, Burst> live = new HashMap<>();
    private final Map<Integer, InterfaceQueues> lanes = new HashMap<>();
    private long orders;

    /** Starts a full burst, or restarts the one in progress. */
    void burst(IpAddress ip, int interfaceIndex, long now) {
        begin(ip, interfaceIndex, ROUNDS, now);
    }

    /** Schedules only a first round, which replaces any burst in progress. */
    void once(IpAddress ip, int interfaceIndex, long now) {
        begin(ip, interfaceIndex, 1, now);
    }

    private void begin(IpAddress ip, int interfaceIndex, int rounds, long now) {
        Burst burst = new Burst(new Key(ip, interfaceIndex), orders++, rounds, now);
        live.put(burst.key, burst);
        lane(interfaceIndex).firstReplies.add(burst);
    }

    /** Schedules one round at the lower rate, unless a burst is in progress. */
    void refresh(IpAddress ip, int interfaceIndex, long now) {
        if (!live.containsKey(new Key(ip, interfaceIndex))) {
            extend(ip, interfaceIndex, 1, now);
        }
    }

    /**
     * Responds to another speaker's claim (behaviour 7.3). The first round is delayed, in case one speaker's view only
     * lags. Later rounds correct the clients that missed it, or that received a claim that this node missed.
     */
    void defend(IpAddress ip, int interfaceIndex, long now) {
        Burst burst = extend(ip, interfaceIndex, DEFENSE_ROUNDS, now + DEFENSE_DELAY);
        burst.collided |= burst.due < now + COLLISION_WINDOW;
    }

    private Burst extend(IpAddress ip, int interfaceIndex, int rounds, long due) {
        Key key = new Key(ip, interfaceIndex);
        Burst burst = live.get(key);
        if (burst == null || burst.due > due) {
            burst = new Burst(key, orders++, burst == null ? 0 : burst.roundsLeft, due);
            live.put(key, burst);
            lane(interfaceIndex).later.add(burst);
        }
        burst.roundsLeft = Math.max(burst.roundsLeft, rounds);
        return burst;
    }

    /** Cancels all frames for the IP on the interface. */
    void cancel(IpAddress ip, int interfaceIndex) {
        live.remove(new Key(ip, interfaceIndex));
    }

    void cancelAll() {
        live.clear();
    }

    /** Returns the next frame that may be sent at {@code now}. Call it until the result is empty. */
    Optional<Frame> poll(long now) {
        for (InterfaceQueues lane : lanes.values()) {
            Optional<Frame> frame = pollFirst(lane, now);
            if (frame.isEmpty()) {
                frame = pollLater(lane, now);
            }
            if (frame.isPresent()) {
                return frame;
            }
        }
        lanes.values().removeIf(lane -> lane.isEmpty() && lane.firstFree <= now && lane.laterFree <= now);
        return Optional.empty();
    }

    /** Returns whether a frame of a first round is waiting. */
    boolean hasFirstRounds() {
        for (InterfaceQueues lane : lanes.values()) {
            if (!lane.firstReplies.isEmpty() || !lane.firstRequests.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Returns when to call {@link #poll} next, or {@link #NEVER} if nothing is waiting. */
    long nextDue() {
        long next = NEVER;
        for (InterfaceQueues lane : lanes.values()) {
            if (!lane.firstReplies.isEmpty() || !lane.firstRequests.isEmpty()) {
                next = Math.min(next, FIRST_ROUND.batchAt(lane.firstFree));
            }
            Burst head = lane.later.peek();
            if (head != null) {
                next = Math.min(next, Math.max(head.due, LATER_ROUNDS.batchAt(lane.laterFree)));
            }
        }
        return next;
    }

    private Optional<Frame> pollFirst(InterfaceQueues lane, long now) {
        dropCancelled(lane.firstReplies);
        dropCancelled(lane.firstRequests);
        if (lane.firstFree > now || lane.firstReplies.isEmpty() && lane.firstRequests.isEmpty()) {
            return Optional.empty();
        }
        lane.firstFree = afterOne(lane.firstFree, now, FIRST_ROUND);
        Burst burst = lane.firstReplies.poll();
        if (burst != null) {
            if (burst.next == Form.REPLY) {
                lane.firstRequests.add(burst);
            } else {
                endRound(lane, burst, now);
            }
            return Optional.of(frame(burst, burst.next));
        }
        burst = lane.firstRequests.remove();
        endRound(lane, burst, now);
        return Optional.of(frame(burst, Form.REQUEST));
    }

    private Optional<Frame> pollLater(InterfaceQueues lane, long now) {
        Burst burst = lane.later.peek();
        while (burst != null && live.get(burst.key) != burst) {
            lane.later.remove();
            burst = lane.later.peek();
        }
        if (burst == null || burst.due > now || lane.laterFree > now) {
            return Optional.empty();
        }
        lane.laterFree = afterOne(lane.laterFree, now, LATER_ROUNDS);
        if (burst.next == Form.REPLY) {
            // The burst stays at the head of the queue, so that both forms of a round are sent together.
            burst.next = Form.REQUEST;
            return Optional.of(frame(burst, Form.REPLY));
        }
        lane.later.remove();
        Form last = burst.next;
        burst.next = burst.firstForm();
        endRound(lane, burst, now);
        return Optional.of(frame(burst, last));
    }

    // Schedules the next round at its fixed time, but keeps a minimum gap after a delayed round.
    private void endRound(InterfaceQueues lane, Burst burst, long now) {
        burst.roundsLeft--;
        if (burst.roundsLeft == 0) {
            live.remove(burst.key);
            return;
        }
        burst.due = burst.collided ? now + DEFENSE_DELAY : Math.max(burst.due + ROUND_NANOS, now + ROUND_NANOS / 2);
        burst.collided = false;
        lane.later.add(burst);
    }

    private void dropCancelled(ArrayDeque<Burst> queue) {
        Burst head = queue.peek();
        while (head != null && live.get(head.key) != head) {
            queue.remove();
            head = queue.peek();
        }
    }

    private static long afterOne(long free, long now, RateLimit pace) {
        return Math.max(free, now - pace.slack) + pace.interval;
    }

    private static Frame frame(Burst burst, Form form) {
        return new Frame(burst.key.ip, burst.key.interfaceIndex, form);
    }

    private InterfaceQueues lane(int interfaceIndex) {
        return lanes.computeIfAbsent(interfaceIndex, _ -> new InterfaceQueues());
    }
}
