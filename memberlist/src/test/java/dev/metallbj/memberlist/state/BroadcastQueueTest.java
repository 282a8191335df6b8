package dev.metallbj.memberlist.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks which broadcasts go into a packet, in which order, and when they leave the queue. */
final class BroadcastQueueTest {
    private static final int NODES = 5;

    private final BroadcastQueue queue = new BroadcastQueue(2);

    @Test
    void orderIsFewestTransmissionsThenLongestThenNewest() {
        add("a", "sent once already");
        take(100, 0);
        add("b", "older");
        add("c", "the longest");
        add("d", "newer");
        assertEquals(List.of("the longest", "newer", "older", "sent once already"), take(100, 0));
    }

    @Test
    void aMessageThatDoesNotFitIsSkippedForAShorterOne() {
        add("a", "12345678");
        add("b", "123456");
        add("c", "123");
        assertEquals(List.of(), take(4, 2));
        assertEquals(List.of("12345678", "123"), take(15, 2));
        assertEquals(List.of("123456"), take(12, 2));
    }

    @Test
    void aMessageLeavesAtTheRetransmitLimit() {
        add("a", "alive");
        assertEquals(List.of("alive"), take(100, 0));
        assertEquals(1, queue.size());
        assertEquals(List.of("alive"), take(100, 0));
        assertEquals(0, queue.size());
    }

    @Test
    void anUpdateReplacesTheOneAboutTheSameNodeAndRestartsTheCount() {
        add("a", "suspect");
        take(100, 0);
        add("a", "dead");
        assertEquals(List.of("dead"), take(100, 0));
        assertEquals(1, queue.size());
    }

    private void add(String node, String message) {
        queue.add(node, message.getBytes(UTF_8));
    }

    private List<String> take(int limit, int overhead) {
        return queue.take(limit, overhead, NODES).stream()
                .map(bytes -> new String(bytes, UTF_8))
                .toList();
    }
}
