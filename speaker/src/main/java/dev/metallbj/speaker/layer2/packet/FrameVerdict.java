package dev.metallbj.speaker.layer2.packet;

/**
 * The result of validating or handling a captured frame: a reply, or the reason for not replying. The name of each
 * reason is a label value of {@code metallb_layer2_frames_dropped}.
 */
public enum FrameVerdict {
    /** A request for an announced IP. The reply is in the buffer. */
    REPLY,
    /** The frame is well-formed. This is a result of validation only, which a responder never returns. */
    VALID,
    /** The frame or its payload length ends before the last field, or the frame exceeds the capture length. */
    TRUNCATED,
    /** Carries an IEEE 802.1Q or 802.1ad tag, so it belongs to another interface. */
    VLAN_TAGGED,
    /** The EtherType is not that of ARP. */
    NOT_ARP,
    /** The hardware type is not 1 (Ethernet). */
    WRONG_HARDWARE_TYPE,
    /** The protocol type is not 0x0800 (IPv4). */
    WRONG_PROTOCOL_TYPE,
    /** The hardware addresses do not have 6 bytes, or the protocol addresses not 4. */
    WRONG_ADDRESS_LENGTH,
    /** Another EtherType, IPv6 protocol or ICMPv6 type, or a message behind an extension header. */
    NOT_NDP,
    /** The hop limit is not 255, so a router has forwarded the packet from another link. */
    WRONG_HOP_LIMIT,
    /** The ICMPv6 checksum is wrong. */
    WRONG_CHECKSUM,
    /** The ICMPv6 code is not 0. */
    WRONG_CODE,
    /** The target is a multicast address. */
    MULTICAST_TARGET,
    /** An option has length 0 or extends past the end, or a link-layer address is not an Ethernet address. */
    BROKEN_OPTION,
    /**
     * The source is a multicast address. Or it is ::, which is valid only in a solicitation to a solicited-node group
     * without a source link-layer address.
     */
    WRONG_SOURCE,
    /** A multicast advertisement has the Solicited flag. */
    SOLICITED_BUT_MULTICAST,
    /** Sent by this interface and returned by a network loop. */
    OWN_FRAME,
    /** An ARP reply, a neighbor advertisement, or an unknown ARP operation. */
    NOT_A_REQUEST,
    /** Addressed to another host, or to a multicast group that the protocol does not use. */
    OTHER_DESTINATION,
    /** Another host's gratuitous request, which is a claim and needs no reply (behaviour 7 and 12). */
    GRATUITOUS,
    /**
     * A multicast solicitation without the source link-layer address (RFC 4861 section 4.3), so no reply is possible.
     */
    NO_LINK_LAYER_ADDRESS,
    /** For an address that this speaker does not announce. */
    NOT_ANNOUNCED,
    /** For an address that this speaker announces on other interfaces only. */
    OTHER_INTERFACE
}
