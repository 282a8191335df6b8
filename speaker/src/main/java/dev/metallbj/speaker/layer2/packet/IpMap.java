package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map with IP addresses of both families as keys. Lookups run for every captured frame, so they take the
 * two halves of an {@link IpAddress} and do not allocate.
 *
 * <p>It uses open addressing with linear probing, and is at most half full. Thread-safe.
 *
 * @param <V> the value type
 */
public final class IpMap<V> {
    private static final long IPV4_MAPPED_PREFIX = IpAddress.ofV4(0).low();

    private final @Nullable IpAddress[] keys;
    private final @Nullable Object[] values;
    private final int shift;
    private final int size;

    public IpMap(Map<IpAddress, ? extends V> entries) {
        size = entries.size();
        // The upper bits of the hash select the slot, so the shift is 32 - log2(capacity). There are at least two
        // slots, because a shift by 32 has no effect.
        shift = Integer.numberOfLeadingZeros(Math.max(1, size * 2 - 1));
        keys = new IpAddress[1 << (32 - shift)];
        values = new Object[keys.length];
        entries.forEach((ip, value) -> {
            int slot = find(ip.high(), ip.low());
            keys[slot] = ip;
            values[slot] = value;
        });
    }

    /** Returns the lower half of an IPv4 address, given as four bytes in network order. The upper half is 0. */
    public static long lowOfIpv4(int ip) {
        return IPV4_MAPPED_PREFIX | Integer.toUnsignedLong(ip);
    }

    /** Returns the value of the address, or {@code absent} if it has none. */
    @SuppressWarnings("unchecked") // The constructor stores only values of type V.
    public V getOrDefault(long high, long low, V absent) {
        Object value = values[find(high, low)];
        return value == null ? absent : (V) value;
    }

    public boolean contains(long high, long low) {
        return keys[find(high, low)] != null;
    }

    public int size() {
        return size;
    }

    /** Returns the slot that holds the address, or the free slot at which the search ends. */
    private int find(long high, long low) {
        // Fibonacci hashing spreads adjacent IPs, which differ only in the lowest bits, over the whole table.
        int slot = (int) ((high * 31 + low) * 0x9e37_79b9_7f4a_7c15L >>> 32) >>> shift;
        for (IpAddress key = keys[slot]; key != null && (key.low() != low || key.high() != high); key = keys[slot]) {
            slot = slot + 1 & keys.length - 1;
        }
        return slot;
    }
}
