package dev.metallbj.runtime.kubernetes.http;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Evaluates {@code NO_PROXY} as Go's {@code net/http} does. An entry that is not understood matches nothing, because
 * the variable is shared with programs that have other rules.
 */
final class NoProxyList {

    private static final Pattern CIDR = Pattern.compile("([^/]+)/0*([0-9]{1,3})");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[([^\\[\\]]*)]|([^:\\[\\]]*)):([^:\\[\\]]*)");

    private NoProxyList() {}

    /**
     * Returns whether a server is reached without the proxy. This is always true for a loopback address.
     *
     * @param host a name, or an IP address without brackets
     */
    static boolean exempts(String list, String host, int port) {
        Optional<IpAddress> ip = IpAddress.tryParse(host);
        if (host.equals("localhost") || ip.filter(NoProxyList::isLoopback).isPresent()) {
            return true;
        }
        return Arrays.stream(list.toLowerCase(Locale.ROOT).split(","))
                .map(String::strip)
                .anyMatch(entry -> entry.equals("*")
                        || ip.filter(address -> isInBlock(entry, address)).isPresent()
                        || matchesHostAndPort(entry, host.toLowerCase(Locale.ROOT), port));
    }

    private static boolean isLoopback(IpAddress ip) {
        return ip.isV4() ? ip.v4Bits() >>> 24 == 127 : ip.equals(new IpAddress(0, 1));
    }

    private static boolean isInBlock(String entry, IpAddress ip) {
        Matcher block = CIDR.matcher(entry);
        if (!block.matches()) {
            return false;
        }
        int bits = 8 * ip.family().byteLength();
        // The prefix length of an IPv4-mapped address also counts the 96 bits before it.
        int length = Integer.parseInt(block.group(2)) - (entry.contains(":") ? 128 - bits : 0);
        return length >= 0
                && length <= bits
                && IpAddress.tryParse(block.group(1))
                        .filter(base -> base.family() == ip.family())
                        .filter(base -> Cidr.containing(base, length).equals(Cidr.containing(ip, length)))
                        .isPresent();
    }

    private static boolean matchesHostAndPort(String entry, String host, int port) {
        Matcher parts = HOST_AND_PORT.matcher(entry);
        if (!parts.matches()) {
            return matchesHost(entry, host);
        }
        return (parts.group(3).isEmpty() || parts.group(3).equals(Integer.toString(port)))
                && matchesHost(parts.group(1) != null ? parts.group(1) : parts.group(2), host);
    }

    private static boolean matchesHost(String entry, String host) {
        Optional<IpAddress> ip = IpAddress.tryParse(host);
        if (ip.isPresent()) {
            return ip.equals(IpAddress.tryParse(entry));
        }
        if (entry.isEmpty() || IpAddress.tryParse(entry).isPresent()) {
            return false;
        }
        String domain = entry.startsWith("*.") ? entry.substring(1) : entry;
        return domain.startsWith(".") ? host.endsWith(domain) : host.equals(domain) || host.endsWith("." + domain);
    }
}
