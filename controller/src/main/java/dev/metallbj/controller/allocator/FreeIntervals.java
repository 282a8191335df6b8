package dev.metallbj.controller.allocator;

import dev.metallbj.config.IpAddress;
import dev.metallbj.config.IpRange;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores the free IPs of one range as non-adjacent intervals. Every operation takes O(log n) time in the number of
 * intervals, which is at most one more than the number of IPs in use. The size of the range does not matter.
 */
final class FreeIntervals {
    private final IpRange range;
    private final boolean avoidBuggy;
    private final TreeMap<IpAddress, IpAddress> lastByFirst = new TreeMap<>();

    /** Starts with the whole range free. With {@code avoidBuggy}, IPv4 addresses that end in .0 or .255 are skipped. */
    FreeIntervals(IpRange range, boolean avoidBuggy) {
        this.range = range;
        this.avoidBuggy = avoidBuggy;
        lastByFirst.put(range.first(), range.last());
    }

    /**
     * Returns the lowest IP that may be assigned, or null.
     *
     * <p>A buggy IP is dropped permanently when it reaches the start of the first interval. Removing all of them in
     * advance would split a /8 into 131,072 intervals.
     */
    @Nullable
    IpAddress lowest() {
        Map.Entry<IpAddress, IpAddress> head = lastByFirst.firstEntry();
        while (head != null && avoidBuggy && head.getKey().confusesBuggyDevices()) {
            take(head.getKey());
            head = lastByFirst.firstEntry();
        }
        return head == null ? null : head.getKey();
    }

    /** Returns whether no IP is left. Can return false if only buggy IPs remain; {@link #lowest()} detects that. */
    boolean isEmpty() {
        return lastByFirst.isEmpty();
    }

    /** Marks a free IP as used. */
    void take(IpAddress address) {
        Map.Entry<IpAddress, IpAddress> around = lastByFirst.floorEntry(address);
        if (around == null || around.getValue().compareTo(address) < 0) {
            throw new IllegalStateException(address + " is not free");
        }
        IpAddress first = around.getKey();
        IpAddress last = around.getValue();
        if (first.equals(address)) {
            lastByFirst.remove(first);
        } else {
            lastByFirst.put(first, address.previous());
        }
        if (!last.equals(address)) {
            lastByFirst.put(address.next(), last);
        }
    }

    /** Marks a used IP as free. */
    void free(IpAddress address) {
        IpAddress first = address;
        IpAddress last = address;
        if (!address.equals(range.first())) {
            Map.Entry<IpAddress, IpAddress> below = lastByFirst.lowerEntry(address);
            if (below != null && below.getValue().equals(address.previous())) {
                first = below.getKey();
            }
        }
        if (!address.equals(range.last())) {
            IpAddress end = lastByFirst.remove(address.next());
            if (end != null) {
                last = end;
            }
        }
        lastByFirst.put(first, last);
    }

    /** Returns the last IP of each interval by its first IP, in ascending order. */
    Map<IpAddress, IpAddress> intervals() {
        return lastByFirst;
    }
}
