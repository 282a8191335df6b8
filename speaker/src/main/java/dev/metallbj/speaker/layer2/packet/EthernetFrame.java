package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;

/**
 * Reads and writes the Ethernet II header at index 0 of a byte array: six bytes of destination, six bytes of source and
 * two bytes of EtherType.
 *
 * <p>The readers need {@link #HEADER_LENGTH} bytes, which {@link ArpView#validate} checks, and otherwise throw
 * {@link ArrayIndexOutOfBoundsException}. None of them allocates.
 */
public final class EthernetFrame {
    /** Length of the header without a VLAN tag, in bytes. */
    public static final int HEADER_LENGTH = 14;

    /** The minimum frame length without the check sequence, in bytes. Shorter frames are padded with zeros. */
    public static final int MIN_LENGTH = 60;

    /** EtherType of ARP (RFC 826). */
    public static final int TYPE_ARP = 0x0806;

    /** EtherType of IPv6 (RFC 2464 section 3). */
    public static final int TYPE_IPV6 = 0x86dd;

    /** EtherType of an IEEE 802.1Q tag (customer VLAN). */
    public static final int TYPE_VLAN = 0x8100;

    /** EtherType of an IEEE 802.1ad tag (service VLAN, the outer of two tags). */
    public static final int TYPE_SERVICE_VLAN = 0x88a8;

    private static final int SOURCE = 6;
    private static final int TYPE = 12;
    private static final int TAG_LENGTH = 4;
    private static final int VLAN_ID = 0xfff;

    private EthernetFrame() {}

    /** Returns the destination, as in {@link MacAddress#bits}. */
    public static long destination(byte[] frame) {
        return NetworkOrder.readU48(frame, 0);
    }

    /** Returns the source, as in {@link MacAddress#bits}. */
    public static long source(byte[] frame) {
        return NetworkOrder.readU48(frame, SOURCE);
    }

    /** Overwrites the Ethernet source, for a frame that is sent on behalf of another host. */
    public static void writeSource(byte[] frame, long source) {
        NetworkOrder.writeU48(frame, SOURCE, source);
    }

    /** Overwrites the Ethernet destination. */
    public static void writeDestination(byte[] frame, long destination) {
        NetworkOrder.writeU48(frame, 0, destination);
    }

    /** Returns whether the destination is a unicast address. */
    public static boolean isUnicast(byte[] frame) {
        return (frame[0] & 1) == 0;
    }

    /** Returns the EtherType, 0 to 65535. */
    public static int etherType(byte[] frame) {
        return NetworkOrder.readU16(frame, TYPE);
    }

    /** Returns whether the frame has a VLAN tag. */
    static boolean isTagged(byte[] frame) {
        int type = etherType(frame);
        return type == TYPE_VLAN || type == TYPE_SERVICE_VLAN;
    }

    /**
     * Removes a tag with VLAN ID 0 in place, and leaves any other frame unchanged. Such a tag carries only a priority,
     * so the frame belongs to the untagged network (IEEE 802.1Q). The kernel treats it in the same way.
     *
     * @param length the number of captured bytes
     * @return the remaining length
     */
    public static int stripPriorityTag(byte[] frame, int length) {
        if (length < HEADER_LENGTH + TAG_LENGTH
                || !isTagged(frame)
                || (NetworkOrder.readU16(frame, TYPE + 2) & VLAN_ID) != 0) {
            return length;
        }
        int left = length - TAG_LENGTH;
        System.arraycopy(frame, TYPE + TAG_LENGTH, frame, TYPE, left - TYPE);
        return left;
    }

    static void writeHeader(byte[] frame, long destination, long source, int etherType) {
        NetworkOrder.writeU48(frame, 0, destination);
        NetworkOrder.writeU48(frame, SOURCE, source);
        NetworkOrder.writeU16(frame, TYPE, etherType);
    }
}
