package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;

/**
 * Writes neighbor solicitations and advertisements into the caller's buffer, so that replies and bursts of claims do
 * not allocate.
 *
 * <p>Every method overwrites the first {@link #LENGTH} or {@link #SHORT_LENGTH} bytes of the buffer, as documented, and
 * throws {@link ArrayIndexOutOfBoundsException} if it is shorter. MAC addresses are {@link MacAddress#bits}, and IPv6
 * addresses are two longs, the upper half first.
 */
public final class NdpWriter {
    /** Length of a frame with one link-layer address option, in bytes. */
    public static final int LENGTH = NdpView.OPTIONS + NdpView.OPTION_UNIT;

    /** Length of a frame without options, in bytes. */
    public static final int SHORT_LENGTH = NdpView.OPTIONS;

    // ff02::1 and its Ethernet address (RFC 4291 section 2.7.1, RFC 2464 section 7).
    private static final long ALL_NODES_HIGH = 0xff02_0000_0000_0000L;
    private static final long ALL_NODES_LOW = 1;
    private static final long ALL_NODES_MAC = 0x3333_0000_0001L;

    private static final long SOLICITED_NODE_LOW = 0x0000_0001_ff00_0000L;
    private static final long SOLICITED_NODE_MAC = 0x3333_ff00_0000L;
    private static final long LAST_24_BITS = 0xff_ffffL;

    private static final int NO_OPTION = 0;
    private static final int VERSION_6 = 0x6000_0000;

    private NdpWriter() {}

    /**
     * Writes the reply to a solicitation (RFC 4861 section 7.2.4), in {@link #LENGTH} bytes. It goes to the sender, or
     * to all nodes if the source is the unspecified address.
     *
     * <p>As in MetalLB, a unicast reply has no Override flag: the sender either has no cache entry or is confirming
     * one. A reply to duplicate address detection has the flag, because all hosts should use this node.
     *
     * @param solicitation a {@link FrameVerdict#VALID} solicitation, in another array than {@code out}
     * @param requester the sender's MAC address; ignored if the source is the unspecified address
     * @param sourceHigh the upper half of the interface's link-local address, which is the reply's source
     * @param mac the interface's MAC address
     */
    public static void reply(
            byte[] out, byte[] solicitation, long requester, long sourceHigh, long sourceLow, long mac) {
        long targetHigh = NdpView.targetHigh(solicitation);
        long targetLow = NdpView.targetLow(solicitation);
        if (NdpView.hasUnspecifiedSource(solicitation)) {
            unsolicitedAdvertisement(out, mac, sourceHigh, sourceLow, targetHigh, targetLow);
            return;
        }
        writeAddresses(out, requester, mac, sourceHigh, sourceLow);
        writeDestination(out, NdpView.sourceHigh(solicitation), NdpView.sourceLow(solicitation));
        writeMessage(out, NdpView.ADVERTISEMENT, NdpView.SOLICITED, targetHigh, targetLow);
        finish(out, NdpView.TARGET_LINK_LAYER, mac);
    }

    /**
     * Writes an advertisement to all nodes that overrides their caches (RFC 4861 section 7.2.6), in {@link #LENGTH}
     * bytes.
     */
    public static void unsolicitedAdvertisement(
            byte[] out, long mac, long sourceHigh, long sourceLow, long targetHigh, long targetLow) {
        writeAddresses(out, ALL_NODES_MAC, mac, sourceHigh, sourceLow);
        writeDestination(out, ALL_NODES_HIGH, ALL_NODES_LOW);
        writeMessage(out, NdpView.ADVERTISEMENT, NdpView.OVERRIDE, targetHigh, targetLow);
        finish(out, NdpView.TARGET_LINK_LAYER, mac);
    }

    /**
     * Writes a solicitation to one MAC address and the target IP itself, as kernels do before a cache entry expires
     * (RFC 4861 section 7.3.3), in {@link #LENGTH} bytes.
     *
     * @param destinationMac the destination MAC address
     */
    public static void unicastSolicitation(
            byte[] out,
            long destinationMac,
            long mac,
            long sourceHigh,
            long sourceLow,
            long targetHigh,
            long targetLow) {
        writeAddresses(out, destinationMac, mac, sourceHigh, sourceLow);
        writeDestination(out, targetHigh, targetLow);
        writeMessage(out, NdpView.SOLICITATION, 0, targetHigh, targetLow);
        finish(out, NdpView.SOURCE_LINK_LAYER, mac);
    }

    /** Writes a solicitation that resolves the target (RFC 4861 section 7.2.2), in {@link #LENGTH} bytes. */
    public static void multicastSolicitation(
            byte[] out, long mac, long sourceHigh, long sourceLow, long targetHigh, long targetLow) {
        writeAddresses(out, SOLICITED_NODE_MAC | targetLow & LAST_24_BITS, mac, sourceHigh, sourceLow);
        writeDestination(out, ALL_NODES_HIGH, SOLICITED_NODE_LOW | targetLow & LAST_24_BITS);
        writeMessage(out, NdpView.SOLICITATION, 0, targetHigh, targetLow);
        finish(out, NdpView.SOURCE_LINK_LAYER, mac);
    }

    /**
     * Writes a solicitation from the unspecified address, which changes no cache (RFC 4862 section 5.4.2), in
     * {@link #SHORT_LENGTH} bytes.
     */
    public static void duplicateAddressDetection(byte[] out, long mac, long targetHigh, long targetLow) {
        writeAddresses(out, SOLICITED_NODE_MAC | targetLow & LAST_24_BITS, mac, 0, 0);
        writeDestination(out, ALL_NODES_HIGH, SOLICITED_NODE_LOW | targetLow & LAST_24_BITS);
        writeMessage(out, NdpView.SOLICITATION, 0, targetHigh, targetLow);
        finish(out, NO_OPTION, 0);
    }

    static void writeAddresses(byte[] out, long destination, long source, long ipSourceHigh, long ipSourceLow) {
        EthernetFrame.writeHeader(out, destination, source, EthernetFrame.TYPE_IPV6);
        NetworkOrder.writeU64(out, NdpView.IP_SOURCE, ipSourceHigh);
        NetworkOrder.writeU64(out, NdpView.IP_SOURCE + 8, ipSourceLow);
    }

    static void writeDestination(byte[] out, long high, long low) {
        NetworkOrder.writeU64(out, NdpView.IP_DESTINATION, high);
        NetworkOrder.writeU64(out, NdpView.IP_DESTINATION + 8, low);
    }

    static void writeMessage(byte[] out, int type, int flags, long targetHigh, long targetLow) {
        out[NdpView.TYPE] = (byte) type;
        out[NdpView.CODE] = 0;
        NetworkOrder.writeU32(out, NdpView.FLAGS, flags);
        NetworkOrder.writeU64(out, NdpView.TARGET, targetHigh);
        NetworkOrder.writeU64(out, NdpView.TARGET + 8, targetLow);
    }

    private static void finish(byte[] out, int option, long mac) {
        int end = NdpView.OPTIONS;
        if (option != NO_OPTION) {
            writeOption(out, end, option, mac);
            end += NdpView.OPTION_UNIT;
        }
        writeHeaderAndChecksum(out, end);
    }

    static void writeOption(byte[] out, int at, int type, long mac) {
        out[at] = (byte) type;
        out[at + 1] = 1;
        NetworkOrder.writeU48(out, at + 2, mac);
    }

    /** Writes the IPv6 header and the checksum. Everything else up to {@code end} must already be written. */
    static void writeHeaderAndChecksum(byte[] out, int end) {
        NetworkOrder.writeU32(out, NdpView.IP, VERSION_6);
        NetworkOrder.writeU16(out, NdpView.PAYLOAD_LENGTH, end - NdpView.ICMP);
        out[NdpView.NEXT_HEADER] = NdpView.NEXT_HEADER_ICMPV6;
        out[NdpView.HOP_LIMIT] = (byte) NdpView.HOP_LIMIT_ON_LINK;
        NetworkOrder.writeU16(out, NdpView.CHECKSUM, 0);
        NetworkOrder.writeU16(out, NdpView.CHECKSUM, ~NdpView.sum(out));
    }
}
