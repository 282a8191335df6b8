package dev.metallbj.config;

import java.net.Inet4Address;
import java.net.Inet6Address;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses (RFC 4291 section 2.2) and formats (RFC 5952) an {@link IpAddress}. */
final class IpAddressFormat {
    private static final int GROUPS = 8;
    private static final String DOTTED_QUAD = "(?:0|[1-9]\\d{0,2})(?:\\.(?:0|[1-9]\\d{0,2})){3}";

    /** Excludes what the JDK accepts and MetalLB rejects: "1.2.3", leading zeros, long groups, brackets and zones. */
    private static final Pattern STRICT_LITERAL =
            Pattern.compile(DOTTED_QUAD + "|(?:\\p{XDigit}{0,4}:){2,8}(?:\\p{XDigit}{0,4}|" + DOTTED_QUAD + ")");

    private IpAddressFormat() {}

    static Optional<IpAddress> parse(String text) {
        if (!STRICT_LITERAL.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            // InetAddress.ofLiteral would create an exception for each IPv6 address, because it tries IPv4 first.
            byte[] bytes =
                    (text.contains(":") ? Inet6Address.ofLiteral(text) : Inet4Address.ofLiteral(text)).getAddress();
            return Optional.of(IpAddress.ofBytes(bytes, 0, bytes.length));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    static String format(IpAddress address) {
        if (address.isV4()) {
            int bits = address.v4Bits();
            return (bits >>> 24) + "." + (bits >>> 16 & 0xff) + "." + (bits >>> 8 & 0xff) + "." + (bits & 0xff);
        }
        int[] groups = new int[GROUPS];
        for (int i = 0; i < GROUPS; i++) {
            long half = i < 4 ? address.high() : address.low();
            groups[i] = (int) (half >>> 16 * (3 - i % 4)) & 0xffff;
        }
        return formatV6(groups);
    }

    private static String formatV6(int[] groups) {
        int runStart = -1;
        int runLength = 1; // RFC 5952 section 4.2.2: a single zero group is not shortened
        for (int i = 0; i < GROUPS; i++) {
            int j = i;
            while (j < GROUPS && groups[j] == 0) {
                j++;
            }
            if (j - i > runLength) {
                runStart = i;
                runLength = j - i;
            }
            i = Math.max(i, j);
        }
        StringBuilder text = new StringBuilder(39);
        for (int i = 0; i < GROUPS; i++) {
            if (i == runStart) {
                text.append("::");
                i += runLength - 1;
            } else {
                if (!text.isEmpty() && text.charAt(text.length() - 1) != ':') {
                    text.append(':');
                }
                text.append(Integer.toHexString(groups[i]));
            }
        }
        return text.toString();
    }
}
