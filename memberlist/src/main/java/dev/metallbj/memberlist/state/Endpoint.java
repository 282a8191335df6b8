package dev.metallbj.memberlist.state;

import java.net.Inet4Address;
import java.net.InetAddress;
import org.jspecify.annotations.Nullable;

/**
 * The address and port on which a node listens for UDP and TCP.
 *
 * @param port 1 to 65535
 */
public record Endpoint(InetAddress address, int port) {
    private static final int GROUPS = 8;

    // Each received packet is compared with all members, and a record's generated methods are ten times slower without
    // the C2 compiler.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Endpoint endpoint && port == endpoint.port && address.equals(endpoint.address);
    }

    @Override
    public int hashCode() {
        return 31 * address.hashCode() + port;
    }

    /** Formats the endpoint as {@code 192.0.2.1:7946} or {@code [2001:db8::1]:7946}. */
    @Override
    public String toString() {
        String text = text(address);
        return (address instanceof Inet4Address ? text : "[" + text + "]") + ":" + port;
    }

    /** Formats an address. IPv6 addresses are shortened according to RFC 5952, and have no zone. */
    public static String text(InetAddress address) {
        String full = address.getHostAddress().replaceFirst("%.*", "");
        if (address instanceof Inet4Address) {
            return full;
        }
        String groups = ":" + full + ":";
        for (int zeros = GROUPS; zeros > 1; zeros--) {
            String run = ":0".repeat(zeros) + ":";
            int at = groups.indexOf(run);
            if (at >= 0) {
                String before = groups.substring(Math.min(at, 1), at);
                String after = groups.substring(at + run.length());
                return before + "::" + (after.isEmpty() ? "" : after.substring(0, after.length() - 1));
            }
        }
        return full;
    }
}
