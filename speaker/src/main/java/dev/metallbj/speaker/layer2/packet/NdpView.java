package dev.metallbj.speaker.layer2.packet;

/**
 * Reads the fields of a neighbor solicitation or advertisement (RFC 4861 sections 4.3 and 4.4) in place from a captured
 * frame. An IPv6 address is two longs: its upper and lower 64 bits.
 *
 * <p>The frame must be {@link FrameVerdict#VALID} according to {@link NdpValidator#validate}. Any other frame gives
 * meaningless values or an {@link ArrayIndexOutOfBoundsException}. No method allocates, because they run for every
 * frame.
 */
public final class NdpView {
    /** The ICMPv6 type of a neighbor solicitation. */
    public static final int SOLICITATION = 135;

    /** The ICMPv6 type of a neighbor advertisement. */
    public static final int ADVERTISEMENT = 136;

    /** Returned by {@link #linkLayerAddress} if the option is missing. */
    public static final long NONE = -1;

    static final int SOURCE_LINK_LAYER = 1;
    static final int TARGET_LINK_LAYER = 2;

    static final int NEXT_HEADER_ICMPV6 = 58;
    static final int HOP_LIMIT_ON_LINK = 255;
    static final int IP_VERSION = 6;
    static final int OPTION_UNIT = 8;

    // Flags of an advertisement, in the 32 bits after the checksum.
    static final int ROUTER = 0x8000_0000;
    static final int SOLICITED = 0x4000_0000;
    static final int OVERRIDE = 0x2000_0000;

    // Offsets from the start of the Ethernet header.
    static final int IP = EthernetFrame.HEADER_LENGTH;
    static final int PAYLOAD_LENGTH = IP + 4;
    static final int NEXT_HEADER = IP + 6;
    static final int HOP_LIMIT = IP + 7;
    static final int IP_SOURCE = IP + 8;
    static final int IP_DESTINATION = IP + 24;
    static final int ICMP = IP + 40;
    static final int TYPE = ICMP;
    static final int CODE = ICMP + 1;
    static final int CHECKSUM = ICMP + 2;
    static final int FLAGS = ICMP + 4;
    static final int TARGET = ICMP + 8;
    static final int OPTIONS = ICMP + 24;

    private NdpView() {}

    /** Returns {@link #SOLICITATION} or {@link #ADVERTISEMENT}. */
    public static int type(byte[] frame) {
        return frame[TYPE] & 0xff;
    }

    /** Returns the upper half of the IPv6 source address; both halves are 0 in duplicate address detection. */
    public static long sourceHigh(byte[] frame) {
        return NetworkOrder.readU64(frame, IP_SOURCE);
    }

    public static long sourceLow(byte[] frame) {
        return NetworkOrder.readU64(frame, IP_SOURCE + 8);
    }

    public static long targetHigh(byte[] frame) {
        return NetworkOrder.readU64(frame, TARGET);
    }

    public static long targetLow(byte[] frame) {
        return NetworkOrder.readU64(frame, TARGET + 8);
    }

    /** Returns whether an advertisement has the Solicited flag. */
    public static boolean isSolicited(byte[] frame) {
        return (flags(frame) & SOLICITED) != 0;
    }

    /** Returns whether the source is ::, as in duplicate address detection (RFC 4862 section 5.4.2). */
    public static boolean hasUnspecifiedSource(byte[] frame) {
        return (sourceHigh(frame) | sourceLow(frame)) == 0;
    }

    /** Returns the link-layer address option for the message type (RFC 4861 section 4.6.1), or {@link #NONE}. */
    public static long linkLayerAddress(byte[] frame) {
        return option(frame, type(frame) == SOLICITATION ? SOURCE_LINK_LAYER : TARGET_LINK_LAYER);
    }

    static int flags(byte[] frame) {
        return NetworkOrder.readU32(frame, FLAGS);
    }

    static int payloadLength(byte[] frame) {
        return NetworkOrder.readU16(frame, PAYLOAD_LENGTH);
    }

    /** Returns the Ethernet address in the first option of the type, or {@link #NONE}. */
    static long option(byte[] frame, int type) {
        int end = ICMP + payloadLength(frame);
        int at = OPTIONS;
        while (at < end) {
            if ((frame[at] & 0xff) == type) {
                return NetworkOrder.readU48(frame, at + 2);
            }
            at += (frame[at + 1] & 0xff) * OPTION_UNIT;
        }
        return NONE;
    }

    /**
     * Returns the 16-bit sum of the pseudo-header and message (RFC 4443 section 2.3); 0xffff if the checksum is valid.
     */
    static int sum(byte[] frame) {
        int length = payloadLength(frame);
        int sum = length + NEXT_HEADER_ICMPV6;
        for (int at = IP_SOURCE; at < ICMP; at += 2) {
            sum += NetworkOrder.readU16(frame, at);
        }
        int end = ICMP + length;
        for (int at = ICMP; at + 1 < end; at += 2) {
            sum += NetworkOrder.readU16(frame, at);
        }
        if (length % 2 == 1) {
            sum += (frame[end - 1] & 0xff) << 8;
        }
        sum = (sum & 0xffff) + (sum >>> 16);
        return (sum & 0xffff) + (sum >>> 16);
    }
}
