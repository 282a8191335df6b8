package dev.metallbj.memberlist.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Queues the updates to gossip, ordered by fewest transmissions, then longest, then newest. A newer update about a node
 * replaces the older one, so the queue never has more than twice as many entries as there are nodes.
 */
final class BroadcastQueue {
    private static final Comparator<Item> ORDER = Comparator.<Item>comparingInt(item -> item.transmissions)
            .thenComparing(Comparator.<Item>comparingInt(item -> item.length).reversed())
            .thenComparing(Comparator.<Item>comparingLong(item -> item.number).reversed());

    /** One less than a compound holds, to leave room for the message that the updates are piggybacked on. */
    private static final int MAX_TAKEN = 254;

    private final int retransmitMult;
    private final Map<String, Item> bySubject = new HashMap<>();
    private final TreeSet<Item> items = new TreeSet<>(ORDER);
    private long lastNumber;

    private static final class Item {
        final String subject;
        final byte[] message;
        final int length;
        final long number;
        /** Part of the sort key, so it may change only while the item is not in the set. */
        int transmissions;

        Item(String subject, byte[] message, long number) {
            this.subject = subject;
            this.message = message;
            this.length = message.length;
            this.number = number;
        }

        /** Creates a search key that sorts before all items with this many transmissions and at most this length. */
        Item(int transmissions, int length) {
            this.subject = "";
            this.message = new byte[0];
            this.length = length;
            this.number = Long.MAX_VALUE;
            this.transmissions = transmissions;
        }
    }

    BroadcastQueue(int retransmitMult) {
        this.retransmitMult = retransmitMult;
    }

    int size() {
        return items.size();
    }

    boolean has(String subject) {
        return bySubject.containsKey(subject);
    }

    /** Empties the queue, and returns its messages by subject in insertion order. */
    Map<String, byte[]> removeAll() {
        Map<String, byte[]> removed = new LinkedHashMap<>();
        items.stream()
                .sorted(Comparator.comparingLong(item -> item.number))
                .forEach(item -> removed.put(item.subject, item.message));
        items.clear();
        bySubject.clear();
        return removed;
    }

    /** Queues a message, replacing any earlier one with the same subject. */
    void add(String subject, byte[] message) {
        Item item = new Item(subject, message, ++lastNumber);
        Item older = bySubject.put(subject, item);
        if (older != null) {
            items.remove(older);
        }
        items.add(item);
    }

    /**
     * Returns the messages that fit, and counts a transmission for each. A message leaves the queue at the retransmit
     * limit.
     *
     * @param limit the available bytes
     * @param overhead the extra bytes per message
     * @param nodes the number of known nodes
     */
    List<byte[]> take(int limit, int overhead, int nodes) {
        if (items.isEmpty()) {
            return List.of();
        }
        List<Item> taken = new ArrayList<>();
        int free = limit;
        @Nullable Item next = items.first();
        while (next != null && taken.size() < MAX_TAKEN) {
            if (next.length + overhead <= free) {
                free -= next.length + overhead;
                taken.add(next);
                next = items.higher(next);
            } else {
                next = items.higher(new Item(next.transmissions, free - overhead));
            }
        }
        countTransmissions(taken, GroupScaling.retransmitLimit(retransmitMult, nodes));
        return taken.stream().map(item -> item.message).toList();
    }

    private void countTransmissions(List<Item> taken, int retransmitLimit) {
        if (taken.isEmpty()) {
            return;
        }
        for (Item item : taken) {
            items.remove(item);
            item.transmissions++;
            items.add(item);
        }
        while (!items.isEmpty() && items.last().transmissions >= retransmitLimit) {
            Item last = items.pollLast();
            bySubject.remove(last.subject);
        }
    }
}
