package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.Cidr;
import dev.metallbj.config.IpAddress;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the kernel filter for NDP. It passes on-link solicitations for IPs in the pools, and all advertisements, which
 * are rare and include the replies to probes. As in {@link ArpFilter}, there is no {@code not vlan}, because
 * {@link FrameHandler} handles tagged frames. Pure.
 */
final class NdpFilter {
    /** With four comparisons each, this many prefixes stay below the kernel's limit of 4,096 instructions. */
    static final int MAX_PREFIXES = 256;

    private static final int WORDS = 4;

    // The offsets are those of an IPv6 packet (RFC 8200, RFC 4861). Hop limit 255 shows that no router forwarded it.
    private static final String MESSAGES = "icmp6 and ip6[7] = 255 and (ip6[40] = 136 or (ip6[40] = 135 and ";
    private static final int TARGET = 48;

    private NdpFilter() {}

    /**
     * Returns the expression in pcap-filter(7) syntax.
     *
     * @param prefixes at most {@link #MAX_PREFIXES} IPv6 prefixes, disjoint and ascending; if empty, nothing passes
     */
    static String expression(List<Cidr> prefixes) {
        if (prefixes.isEmpty()) {
            return "icmp6 and less 1"; // libpcap rejects an expression that it can prove to be always false.
        }
        StringBuilder filter = new StringBuilder(MESSAGES);
        appendAny(filter, prefixes, 0);
        return filter.append("))").toString();
    }

    // Compares 32 bits at a time. A word that several prefixes share is compared only once.
    private static void appendAny(StringBuilder filter, List<Cidr> prefixes, int word) {
        filter.append('(');
        for (int i = 0; i < prefixes.size(); ) {
            int end = endOfGroup(prefixes, i, word);
            filter.append(i == 0 ? "(" : " or ("); // `and` and `or` have the same precedence
            appendGroup(filter, prefixes.subList(i, end), word);
            filter.append(')');
            i = end;
        }
        filter.append(')');
    }

    private static void appendGroup(StringBuilder filter, List<Cidr> group, int word) {
        Cidr first = group.getFirst();
        int bits = Math.min(32, first.prefixLength() - 32 * word);
        String field = "ip6[" + (TARGET + 4 * word) + ":4]";
        if (bits <= 0) {
            filter.append(field).append(" >= 0"); // The prefix ends here, so everything matches.
            return;
        }
        filter.append(field);
        if (bits < 32) {
            filter.append(" & ").append(hex(-1 << 32 - bits));
        }
        filter.append(" = ").append(hex(word(first.base(), word)));
        List<Cidr> longer = longerThan(group, 32 * (word + 1));
        if (!longer.isEmpty()) {
            filter.append(" and ");
            appendAny(filter, longer, word + 1);
        }
    }

    private static int endOfGroup(List<Cidr> prefixes, int from, int word) {
        Cidr first = prefixes.get(from);
        int end = from + 1;
        if (first.prefixLength() >= 32 * (word + 1)) {
            while (end < prefixes.size()
                    && prefixes.get(end).prefixLength() >= 32 * (word + 1)
                    && word(prefixes.get(end).base(), word) == word(first.base(), word)) {
                end++;
            }
        }
        return end;
    }

    // Returns the longer prefixes. In a disjoint list, those are all members of any group that has several.
    private static List<Cidr> longerThan(List<Cidr> group, int bits) {
        List<Cidr> longer = new ArrayList<>(group.size());
        for (Cidr prefix : group) {
            if (prefix.prefixLength() > bits) {
                longer.add(prefix);
            }
        }
        return longer;
    }

    private static int word(IpAddress address, int word) {
        long half = word < WORDS / 2 ? address.high() : address.low();
        return (int) (word % 2 == 0 ? half >>> 32 : half);
    }

    private static String hex(int bits) {
        return "0x" + Integer.toHexString(bits);
    }
}
