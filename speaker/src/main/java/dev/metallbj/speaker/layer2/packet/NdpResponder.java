package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;

/**
 * Replies to neighbor solicitations, including unicast ones and those for duplicate address detection (RFC 4861 section
 * 7.2.4; behaviour 6.1).
 */
public final class NdpResponder implements Responder {
    private static final int IPV6_GROUP = 0x3333; // RFC 2464 section 7

    private final String interfaceName;
    private final long mac;
    private final long sourceHigh;
    private final long sourceLow;

    /**
     * @param interfaceName the interface's name, as used in advertisements
     * @param mac the interface's MAC address
     * @param linkLocal the interface's link-local address, which is the source of replies
     */
    public NdpResponder(String interfaceName, MacAddress mac, IpAddress linkLocal) {
        this.interfaceName = interfaceName;
        this.mac = mac.bits();
        this.sourceHigh = linkLocal.high();
        this.sourceLow = linkLocal.low();
    }

    @Override
    public String interfaceName() {
        return interfaceName;
    }

    @Override
    public FrameVerdict respond(byte[] frame, int length, AnnouncedAddresses announced, byte[] reply) {
        FrameVerdict format = NdpValidator.validate(frame, length);
        if (format != FrameVerdict.VALID) {
            return format;
        }
        FrameVerdict verdict = decide(frame, announced);
        if (verdict == FrameVerdict.REPLY) {
            long address = announced.mac(NdpView.targetHigh(frame), NdpView.targetLow(frame), interfaceName, mac);
            NdpWriter.reply(reply, frame, requester(frame), sourceHigh, sourceLow, address);
            EthernetFrame.writeSource(reply, mac);
        }
        return verdict;
    }

    @Override
    public boolean isForeignClaim(byte[] frame, int length, AnnouncedAddresses announced) {
        // A frame that another host sends on behalf of this interface is a claim too.
        if (NdpValidator.validate(frame, length) != FrameVerdict.VALID || EthernetFrame.source(frame) == mac) {
            return false;
        }
        return NdpView.type(frame) == NdpView.ADVERTISEMENT
                || NdpView.hasUnspecifiedSource(frame)
                        && !hasIpv4Target(frame)
                        && announced.watches(NdpView.targetHigh(frame), NdpView.targetLow(frame));
    }

    @Override
    public int replyLength() {
        return NdpWriter.LENGTH;
    }

    private FrameVerdict decide(byte[] frame, AnnouncedAddresses announced) {
        if (isOwn(frame)) {
            return FrameVerdict.OWN_FRAME;
        }
        if (NdpView.type(frame) != NdpView.SOLICITATION) {
            return FrameVerdict.NOT_A_REQUEST;
        }
        if (!isAddressedHere(frame)) {
            return FrameVerdict.OTHER_DESTINATION;
        }
        if (hasIpv4Target(frame)) {
            return FrameVerdict.NOT_ANNOUNCED;
        }
        Presence presence = announced.presence(NdpView.targetHigh(frame), NdpView.targetLow(frame), interfaceName);
        return switch (presence) {
            case HERE -> requester(frame) == NdpView.NONE ? FrameVerdict.NO_LINK_LAYER_ADDRESS : FrameVerdict.REPLY;
            case ELSEWHERE -> FrameVerdict.OTHER_INTERFACE;
            case NOWHERE -> FrameVerdict.NOT_ANNOUNCED;
        };
    }

    // Kernels send a unicast solicitation before a cache entry expires.
    private boolean isAddressedHere(byte[] frame) {
        long destination = EthernetFrame.destination(frame);
        return destination == mac || destination >>> 32 == IPV6_GROUP;
    }

    /** Returns the source link-layer address, or the Ethernet source if a unicast solicitation omits that option. */
    private long requester(byte[] frame) {
        long address = NdpView.linkLayerAddress(frame);
        boolean isOptionOptional = NdpView.hasUnspecifiedSource(frame) || EthernetFrame.destination(frame) == mac;
        return address == NdpView.NONE && isOptionOptional ? EthernetFrame.source(frame) : address;
    }

    /** An IPv4-mapped target (::ffff:0:0/96) has the same key as an IPv4 address, for which only ARP may reply. */
    private static boolean hasIpv4Target(byte[] frame) {
        long low = NdpView.targetLow(frame);
        return NdpView.targetHigh(frame) == 0 && low == IpMap.lowOfIpv4((int) low);
    }

    private boolean isOwn(byte[] frame) {
        return EthernetFrame.source(frame) == mac || NdpView.linkLayerAddress(frame) == mac;
    }
}
