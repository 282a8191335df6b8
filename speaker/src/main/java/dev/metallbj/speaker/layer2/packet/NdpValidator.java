package dev.metallbj.speaker.layer2.packet;

/** Validates neighbor solicitations and advertisements (RFC 4861 sections 7.1.1 and 7.1.2, behaviour 12). */
public final class NdpValidator {
    private static final int MULTICAST = 0xff;

    // RFC 4291 section 2.7.1: ff02::1:ff00:0/104.
    private static final long SOLICITED_NODE_HIGH = 0xff02_0000_0000_0000L;
    private static final long SOLICITED_NODE_LOW = 0x0000_0001_ff00_0000L;
    private static final long SOLICITED_NODE_MASK = ~0xff_ffffL;

    private NdpValidator() {}

    /**
     * Validates a frame. Never throws and does not allocate.
     *
     * @param frame starts with the Ethernet header
     * @param length the number of captured bytes; limited to the array's length
     */
    public static FrameVerdict validate(byte[] frame, int length) {
        int present = Math.min(length, frame.length);
        if (present < EthernetFrame.HEADER_LENGTH) {
            return FrameVerdict.TRUNCATED;
        }
        if (EthernetFrame.isTagged(frame)) {
            return FrameVerdict.VLAN_TAGGED;
        }
        int type = EthernetFrame.etherType(frame);
        if (type != EthernetFrame.TYPE_IPV6) {
            return FrameVerdict.NOT_NDP;
        }
        return present <= NdpView.TYPE ? FrameVerdict.TRUNCATED : validatePacket(frame, present);
    }

    private static FrameVerdict validatePacket(byte[] frame, int present) {
        int type = NdpView.type(frame);
        if ((frame[NdpView.IP] & 0xff) >>> 4 != NdpView.IP_VERSION
                || frame[NdpView.NEXT_HEADER] != NdpView.NEXT_HEADER_ICMPV6
                || type != NdpView.SOLICITATION && type != NdpView.ADVERTISEMENT) {
            return FrameVerdict.NOT_NDP;
        }
        if ((frame[NdpView.HOP_LIMIT] & 0xff) != NdpView.HOP_LIMIT_ON_LINK) {
            return FrameVerdict.WRONG_HOP_LIMIT;
        }
        int end = NdpView.ICMP + NdpView.payloadLength(frame);
        if (end < NdpView.OPTIONS || end > present) {
            return FrameVerdict.TRUNCATED;
        }
        if (NdpView.sum(frame) != 0xffff) {
            return FrameVerdict.WRONG_CHECKSUM;
        }
        if (frame[NdpView.CODE] != 0) {
            return FrameVerdict.WRONG_CODE;
        }
        if (isMulticast(frame, NdpView.TARGET)) {
            return FrameVerdict.MULTICAST_TARGET;
        }
        return areOptionsValid(frame, end) ? validateAddresses(frame, type) : FrameVerdict.BROKEN_OPTION;
    }

    private static boolean areOptionsValid(byte[] frame, int end) {
        int at = NdpView.OPTIONS;
        while (at < end) {
            if (end - at < NdpView.OPTION_UNIT) {
                return false;
            }
            int type = frame[at] & 0xff;
            int units = frame[at + 1] & 0xff;
            boolean isAddress = type == NdpView.SOURCE_LINK_LAYER || type == NdpView.TARGET_LINK_LAYER;
            if (units == 0 || isAddress && units != 1) {
                return false;
            }
            at += units * NdpView.OPTION_UNIT;
        }
        return at == end;
    }

    private static FrameVerdict validateAddresses(byte[] frame, int type) {
        if (isMulticast(frame, NdpView.IP_SOURCE)) {
            return FrameVerdict.WRONG_SOURCE;
        }
        if (type == NdpView.ADVERTISEMENT) {
            if (NdpView.hasUnspecifiedSource(frame)) {
                return FrameVerdict.WRONG_SOURCE;
            }
            boolean toGroup = isMulticast(frame, NdpView.IP_DESTINATION);
            return toGroup && NdpView.isSolicited(frame) ? FrameVerdict.SOLICITED_BUT_MULTICAST : FrameVerdict.VALID;
        }
        boolean wrong = NdpView.hasUnspecifiedSource(frame)
                && (!isToSolicitedNodeGroup(frame) || NdpView.option(frame, NdpView.SOURCE_LINK_LAYER) != NdpView.NONE);
        return wrong ? FrameVerdict.WRONG_SOURCE : FrameVerdict.VALID;
    }

    private static boolean isToSolicitedNodeGroup(byte[] frame) {
        long low = NetworkOrder.readU64(frame, NdpView.IP_DESTINATION + 8);
        return NetworkOrder.readU64(frame, NdpView.IP_DESTINATION) == SOLICITED_NODE_HIGH
                && (low & SOLICITED_NODE_MASK) == SOLICITED_NODE_LOW;
    }

    private static boolean isMulticast(byte[] frame, int address) {
        return (frame[address] & 0xff) == MULTICAST;
    }
}
