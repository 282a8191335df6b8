package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.Cidr;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.IntFunction;

/**
 * Builds the pcap-filter(7) expressions that pass only frames about IPs in the pools, so that other traffic costs no
 * user-space CPU. Pure. Replacing a live filter loses about 40 µs of frames, so a filter lists pool prefixes instead of
 * single IPs, and always passes replies to probes.
 *
 * <p>There is no {@code not vlan}: VLAN 0 counts as untagged, and {@link FrameHandler} drops and counts other tagged
 * frames (behaviour 12). The filter sees frames without tags, which the kernel strips and libpcap restores.
 */
final class KernelFilter {
    /** Keeps a filter below the kernel's limit of 4,096 instructions, above which libpcap filters in user space. */
    static final int MAX_PREFIXES = 256;

    /** Matches no frame. libpcap rejects an expression that it can prove to be always false. */
    private static final String NO_FRAME = " and less 1";

    private KernelFilter() {}

    /**
     * Returns the filter for ARP (RFC 826). It matches the target for requests and the sender for claims. It also passes
     * all replies, which are rare and include those to probes.
     *
     * @param prefixes at most {@link #MAX_PREFIXES} disjoint IPv4 prefixes; if empty, nothing passes
     */
    static String arp(List<Cidr> prefixes) {
        return prefixes.isEmpty()
                ? "arp" + NO_FRAME
                : "arp and (arp[6:2] = 2 or " + anyOf(prefixes, 0, _ -> "arp[24:4]") + " or "
                        + anyOf(prefixes, 0, _ -> "arp[14:4]") + ")";
    }

    /**
     * Returns the filter for NDP (RFC 4861). It passes solicitations for the prefixes, and all advertisements, which
     * are rare and include the replies to probes. Hop limit 255 shows that no router forwarded a packet.
     *
     * @param prefixes at most {@link #MAX_PREFIXES} IPv6 prefixes, disjoint and ascending; if empty, nothing passes
     */
    static String ndp(List<Cidr> prefixes) {
        return prefixes.isEmpty()
                ? "icmp6" + NO_FRAME
                : "icmp6 and ip6[7] = 255 and (ip6[40] = 136 or (ip6[40] = 135 and "
                        + anyOf(prefixes, 0, word -> "ip6[" + (48 + 4 * word) + ":4]") + "))";
    }

    /** Compares 32 bits at a time, starting at {@code word}. A word that several prefixes share is compared once. */
    private static String anyOf(List<Cidr> prefixes, int word, IntFunction<String> field) {
        // Each alternative needs parentheses, because "and" and "or" have the same precedence.
        StringJoiner alternatives = new StringJoiner(") or (", "((", "))");
        int start = 0;
        while (start < prefixes.size()) {
            Cidr first = prefixes.get(start);
            int bits = first.prefixLength() - 32 * word;
            int value = word(first, word);
            int end = start + 1;
            // The prefixes are disjoint, so only those that continue in the next word can share this one.
            while (bits > 32 && end < prefixes.size() && word(prefixes.get(end), word) == value) {
                end++;
            }
            String mask = bits < 32 ? " & " + hex(-1 << 32 - bits) : "";
            alternatives.add(field.apply(word)
                    + (bits == 0 ? " >= 0" : mask + " = " + hex(value))
                    + (bits > 32 ? " and " + anyOf(prefixes.subList(start, end), word + 1, field) : ""));
            start = end;
        }
        return alternatives.toString();
    }

    private static int word(Cidr prefix, int word) {
        if (prefix.base().isV4()) {
            return prefix.base().v4Bits();
        }
        long half = word < 2 ? prefix.base().high() : prefix.base().low();
        return (int) (word % 2 == 0 ? half >>> 32 : half);
    }

    private static String hex(int bits) {
        return "0x" + Integer.toHexString(bits);
    }
}
