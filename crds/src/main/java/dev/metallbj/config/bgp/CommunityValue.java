package dev.metallbj.config.bgp;

import java.util.Comparator;

/**
 * A standard community of two 16-bit numbers (RFC 1997), or a large community of three 32-bit numbers (RFC 8092).
 * Communities sort numerically, with the large ones last.
 *
 * @param third 0 for a standard community
 */
public record CommunityValue(boolean large, long first, long second, long third) implements Comparable<CommunityValue> {
    /** Asks the router to prefer any other path (RFC 8326). */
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

    /** Returns the notation used in manifests, such as {@code 64512:1} or {@code large:64512:1:2}. */
    @Override
    public String toString() {
        return large ? "large:" + first + ":" + second + ":" + third : first + ":" + second;
    }
}
