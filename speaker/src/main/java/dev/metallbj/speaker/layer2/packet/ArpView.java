package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;

/**
 * Reads the fields of an ARP packet for IPv4 over Ethernet (RFC 826) in place from a captured frame.
 *
 * <p>The frame must be {@link FrameVerdict#VALID} according to {@link ArpView#validate}. Any other frame gives
 * meaningless values or an {@link ArrayIndexOutOfBoundsException}. No method allocates, because they run for every
 * frame.
 */
public final class ArpView {
    /** The operation code of a request. */
    public static final int REQUEST = 1;

    /** The operation code of a reply. */
    public static final int REPLY = 2;

    static final int HARDWARE_ETHERNET = 1;
    static final int PROTOCOL_IPV4 = 0x0800;
    static final int LENGTHS_6_AND_4 = 0x0604;

    // Offsets from the start of the Ethernet header.
    static final int HARDWARE_TYPE = EthernetFrame.HEADER_LENGTH;
    static final int PROTOCOL_TYPE = HARDWARE_TYPE + 2;
    static final int ADDRESS_LENGTHS = HARDWARE_TYPE + 4;
    static final int OPERATION = HARDWARE_TYPE + 6;
    static final int SENDER_MAC = HARDWARE_TYPE + 8;
    static final int SENDER_IP = HARDWARE_TYPE + 14;
    static final int TARGET_MAC = HARDWARE_TYPE + 18;
    static final int TARGET_IP = HARDWARE_TYPE + 24;
    static final int END = HARDWARE_TYPE + 28;

    private ArpView() {}

    /**
     * Validates a frame (behaviour 12). Never throws and does not allocate.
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
        if (type != EthernetFrame.TYPE_ARP) {
            return FrameVerdict.NOT_ARP;
        }
        if (present < OPERATION) {
            return FrameVerdict.TRUNCATED;
        }
        if (NetworkOrder.readU16(frame, HARDWARE_TYPE) != HARDWARE_ETHERNET) {
            return FrameVerdict.WRONG_HARDWARE_TYPE;
        }
        if (NetworkOrder.readU16(frame, PROTOCOL_TYPE) != PROTOCOL_IPV4) {
            return FrameVerdict.WRONG_PROTOCOL_TYPE;
        }
        if (NetworkOrder.readU16(frame, ADDRESS_LENGTHS) != LENGTHS_6_AND_4) {
            return FrameVerdict.WRONG_ADDRESS_LENGTH;
        }
        return present < END ? FrameVerdict.TRUNCATED : FrameVerdict.VALID;
    }

    /** Returns the operation code, 0 to 65535: {@link #REQUEST}, {@link #REPLY}, or another one from RFC 5494. */
    public static int operation(byte[] frame) {
        return NetworkOrder.readU16(frame, OPERATION);
    }

    /** Returns the sender hardware address, as in {@link MacAddress#bits}. */
    public static long senderMac(byte[] frame) {
        return NetworkOrder.readU48(frame, SENDER_MAC);
    }

    /** Returns the sender protocol address in network order; 0 in a probe (RFC 5227 section 2.1.1). */
    public static int senderIp(byte[] frame) {
        return NetworkOrder.readU32(frame, SENDER_IP);
    }

    /** Returns the target protocol address in network order. */
    public static int targetIp(byte[] frame) {
        return NetworkOrder.readU32(frame, TARGET_IP);
    }

    /** Returns whether the packet is gratuitous: its sender and target addresses are equal and not 0.0.0.0. */
    public static boolean isGratuitous(byte[] frame) {
        int sender = senderIp(frame);
        return sender != 0 && sender == targetIp(frame);
    }
}
