package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map with IP addresses of both families as keys. Lookups run for every captured frame, so they take the
 * two halves of an {@link IpAddress} and do not allocate. Thread-safe.
 *
 * <p>It is a hash table whose buckets are divided into pages. A modified copy shares all pages but one with the
 * original, so the cost of a change hardly depends on the size.
 *
 * @param <V> the value type
 */
public final class IpMap<V> {
    private static final long IPV4_MAPPED_PREFIX = IpAddress.ofV4(0).low();
    /** With 10,000 addresses, a bucket has two or three. */
    private static final int BUCKET_BITS = 12;

    private static final int PAGE_SIZE = 64;

    private record Entry(
            IpAddress ip, Object value, @Nullable Entry next) {}

    private final @Nullable Entry[][] pages;
    private final int size;

    private IpMap(@Nullable Entry[][] pages, int size) {
        this.pages = pages;
        this.size = size;
    }

    public static <V> IpMap<V> empty() {
        Entry[][] pages = new Entry[(1 << BUCKET_BITS) / PAGE_SIZE][];
        Arrays.fill(pages, new Entry[PAGE_SIZE]);
        return new IpMap<>(pages, 0);
    }

    /** Returns the lower half of an IPv4 address, given as four bytes in network order. The upper half is 0. */
    public static long lowOfIpv4(int ip) {
        return IPV4_MAPPED_PREFIX | Integer.toUnsignedLong(ip);
    }

    /** Returns a copy in which the address has this value. */
    public IpMap<V> with(IpAddress ip, V value) {
        return replace(ip, new Entry(ip, value, null));
    }

    /** Returns a copy in which the address has no value. */
    public IpMap<V> without(IpAddress ip) {
        return replace(ip, null);
    }

    /** Returns the value of the address, or {@code absent} if it has none. */
    @SuppressWarnings("unchecked") // Only values of type V are stored.
    public V getOrDefault(long high, long low, V absent) {
        Entry entry = find(high, low);
        return entry == null ? absent : (V) entry.value;
    }

    public boolean contains(long high, long low) {
        return find(high, low) != null;
    }

    public int size() {
        return size;
    }

    private @Nullable Entry find(long high, long low) {
        int bucket = bucket(high, low);
        Entry entry = pages[bucket / PAGE_SIZE][bucket % PAGE_SIZE];
        while (entry != null && (entry.ip.low() != low || entry.ip.high() != high)) {
            entry = entry.next;
        }
        return entry;
    }

    private IpMap<V> replace(IpAddress ip, @Nullable Entry replacement) {
        int bucket = bucket(ip.high(), ip.low());
        @Nullable Entry[] page = pages[bucket / PAGE_SIZE].clone();
        Entry first = replacement;
        int newSize = replacement == null ? size : size + 1;
        for (Entry entry = page[bucket % PAGE_SIZE]; entry != null; entry = entry.next) {
            if (entry.ip.equals(ip)) {
                newSize--;
            } else {
                first = new Entry(entry.ip, entry.value, first);
            }
        }
        page[bucket % PAGE_SIZE] = first;
        @Nullable Entry[][] newPages = pages.clone();
        newPages[bucket / PAGE_SIZE] = page;
        return new IpMap<>(newPages, newSize);
    }

    /** Fibonacci hashing spreads adjacent IPs, which differ only in the lowest bits, over the whole table. */
    private static int bucket(long high, long low) {
        return (int) ((high * 31 + low) * 0x9e37_79b9_7f4a_7c15L >>> (Long.SIZE - BUCKET_BITS));
    }
}
