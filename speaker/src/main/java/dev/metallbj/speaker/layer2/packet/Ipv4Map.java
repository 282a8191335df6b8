package dev.metallbj.speaker.layer2.packet;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map with IPv4 addresses as keys. Lookups run for every captured frame, so they do not box or allocate.
 *
 * <p>It uses open addressing with linear probing, and is at most half full. Keys are four bytes in network order.
 * Thread-safe.
 *
 * @param <V> the value type
 */
public final class Ipv4Map<V> {
    private final int[] keys;
    // A null value marks a free slot, because 0.0.0.0 is a valid key.
    private final @Nullable Object[] values;
    private final int shift;
    private final int size;

    public Ipv4Map(Map<Integer, ? extends V> entries) {
        size = entries.size();
        // The upper bits of the hash select the slot, so the shift is 32 - log2(capacity). There are at least two
        // slots, because a shift by 32 has no effect.
        shift = Integer.numberOfLeadingZeros(Math.max(1, size * 2 - 1));
        keys = new int[1 << (32 - shift)];
        values = new Object[keys.length];
        entries.forEach(this::put);
    }

    private void put(int ip, V value) {
        int slot = slot(ip);
        while (values[slot] != null) {
            slot = next(slot);
        }
        keys[slot] = ip;
        values[slot] = value;
    }

    /** The value of the address, or {@code absent} if it has none. */
    @SuppressWarnings("unchecked") // only the constructor writes, and only V
    public V getOrDefault(int ip, V absent) {
        int slot = slot(ip);
        Object value = values[slot];
        while (value != null && keys[slot] != ip) {
            slot = next(slot);
            value = values[slot];
        }
        return value == null ? absent : (V) value;
    }

    public boolean contains(int ip) {
        int slot = slot(ip);
        while (values[slot] != null && keys[slot] != ip) {
            slot = next(slot);
        }
        return values[slot] != null;
    }

    /** Number of addresses. */
    public int size() {
        return size;
    }

    private int next(int slot) {
        return slot + 1 & keys.length - 1;
    }

    // Fibonacci hashing spreads adjacent IPs, which differ only in the lowest bits, over the whole table.
    private int slot(int ip) {
        return ip * 0x9e37_79b1 >>> shift;
    }
}
