package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map with IPv6 addresses as keys. Lookups run for every captured frame, so they do not box or allocate.
 *
 * <p>It uses open addressing with linear probing, and is at most half full. Keys are two longs, the upper half first.
 * Thread-safe.
 *
 * @param <V> the value type
 */
public final class Ipv6Map<V> {
    // Two entries per slot: the upper half, then the lower half.
    private final long[] keys;
    // A null value marks a free slot, because :: is a valid key.
    private final @Nullable Object[] values;
    private final int shift;
    private final int size;

    public Ipv6Map(Map<IpAddress, ? extends V> entries) {
        size = entries.size();
        // The upper bits of the hash select the slot, so the shift is 32 - log2(capacity). There are at least two
        // slots, because a shift by 32 has no effect.
        shift = Integer.numberOfLeadingZeros(Math.max(1, size * 2 - 1));
        values = new Object[1 << (32 - shift)];
        keys = new long[2 * values.length];
        entries.forEach(this::put);
    }

    private void put(IpAddress ip, V value) {
        int slot = slot(ip.high(), ip.low());
        while (values[slot] != null) {
            slot = next(slot);
        }
        keys[2 * slot] = ip.high();
        keys[2 * slot + 1] = ip.low();
        values[slot] = value;
    }

    /** The value of the address, or {@code absent} if it has none. */
    @SuppressWarnings("unchecked") // only the constructor writes, and only V
    public V getOrDefault(long high, long low, V absent) {
        int slot = slot(high, low);
        Object value = values[slot];
        while (value != null && !isAt(slot, high, low)) {
            slot = next(slot);
            value = values[slot];
        }
        return value == null ? absent : (V) value;
    }

    public boolean contains(long high, long low) {
        int slot = slot(high, low);
        while (values[slot] != null && !isAt(slot, high, low)) {
            slot = next(slot);
        }
        return values[slot] != null;
    }

    /** Number of addresses. */
    public int size() {
        return size;
    }

    private int next(int slot) {
        return slot + 1 & values.length - 1;
    }

    // Fibonacci hashing spreads adjacent IPs, which differ only in the lowest bits, over the whole table.
    private int slot(long high, long low) {
        long mixed = (high * 31 + low) * 0x9e37_79b9_7f4a_7c15L;
        return (int) (mixed >>> 32) >>> shift;
    }

    private boolean isAt(int slot, long high, long low) {
        return keys[2 * slot] == high && keys[2 * slot + 1] == low;
    }
}
