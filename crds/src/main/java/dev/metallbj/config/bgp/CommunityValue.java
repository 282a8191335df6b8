package dev.metallbj.config.bgp;

import java.util.Comparator;

/**
 * A community: two numbers of 16 bits (RFC 1997), or a large one with three of 32 bits (RFC 8092). Ordered by number, the large ones last.
 *
 * @param third 0 unless it is large
 */
public record CommunityValue(boolean large, long first, long second, long third) implements Comparable<CommunityValue> {
    /** "Prefer any other path" (RFC 8326). */
    public static final CommunityValue GRACEFUL_SHUTDOWN = standard(65535, 0);

    private static final Comparator<CommunityValue> ORDER = Comparator.comparing(CommunityValue::large)
            .thenComparingLong(CommunityValue::first)
            .thenComparingLong(CommunityValue::second)
            .thenComparingLong(CommunityValue::third);

    public static CommunityValue standard(int first, int second) {
        return new CommunityValue(false, first, second, 0);
    }

    @Override
    public int compareTo(CommunityValue other) {
        return ORDER.compare(this, other);
    }

    /** As manifests write it: {@code 64512:1} or {@code large:64512:1:2}. */
    @Override
    public String toString() {
        return large ? "large:" + first + ":" + second + ":" + third : first + ":" + second;
    }
}
