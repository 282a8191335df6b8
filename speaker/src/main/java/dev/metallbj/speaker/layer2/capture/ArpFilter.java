package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.Cidr;
import java.util.List;

/**
 * Builds the kernel filter that passes only ARP about IPs in the pools, so that other traffic costs no user-space CPU.
 * Pure.
 *
 * <p>It matches both the target (requests) and the sender (claims). Replacing a live filter loses about 40 µs of
 * frames, so the filter lists pool prefixes instead of single IPs, and always passes replies to probes. If the list is
 * too long, libpcap filters in user space.
 */
final class ArpFilter {
    /** The maximum number of prefixes. libpcap stops filtering in the kernel between 2,000 and 5,000 comparisons. */
    static final int MAX_PREFIXES = 256;

    // Offsets in an ARP packet for IPv4 over Ethernet (RFC 826).
    private static final String SENDER = "arp[14:4]";
    private static final String TARGET = "arp[24:4]";

    // Probes are sent from 0.0.0.0 (RFC 5227 section 2.1.1), so that is the target of their replies.
    private static final String ANSWERS = "arp[6:2] = 2 and arp[24:4] = 0";

    private ArpFilter() {}

    /**
     * Returns the expression in pcap-filter(7) syntax.
     *
     * @param prefixes at most {@link #MAX_PREFIXES} IPv4 prefixes; if empty, nothing passes
     */
    static String expression(List<Cidr> prefixes) {
        if (prefixes.isEmpty()) {
            return "arp and less 1"; // libpcap rejects an expression that it can prove to be always false.
        }
        StringBuilder filter = new StringBuilder("arp and ((").append(ANSWERS).append(") or ");
        appendAny(filter, TARGET, prefixes);
        filter.append(" or ");
        appendAny(filter, SENDER, prefixes);
        // There is no `not vlan`: VLAN 0 counts as untagged, and FrameAnswerer drops and counts other tagged frames
        // (behaviour 12). The filter sees frames without tags, which the kernel strips and libpcap restores.
        return filter.append(')').toString();
    }

    private static void appendAny(StringBuilder filter, String field, List<Cidr> prefixes) {
        for (int i = 0; i < prefixes.size(); i++) {
            Cidr prefix = prefixes.get(i);
            filter.append(i == 0 ? "" : " or ").append(field);
            if (prefix.prefixLength() < 32) {
                filter.append(" & ").append(hex(mask(prefix.prefixLength())));
            }
            filter.append(" = ").append(hex(prefix.base().v4Bits()));
        }
    }

    private static int mask(int prefixLength) {
        return prefixLength == 0 ? 0 : -1 << 32 - prefixLength;
    }

    private static String hex(int bits) {
        return "0x" + Integer.toHexString(bits);
    }
}
