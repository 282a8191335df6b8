package dev.metallbj.speaker.layer2.packet;

import dev.metallbj.speaker.ethernet.MacAddress;
import dev.metallbj.speaker.layer2.packet.AnnouncedAddresses.Presence;

/** Replies to ARP requests (RFC 826; behaviour 6.1). */
public final class ArpResponder implements Responder {
    private final String interfaceName;
    private final long mac;

    /**
     * @param interfaceName the interface's name, as used in advertisements
     * @param mac the interface's MAC address
     */
    public ArpResponder(String interfaceName, MacAddress mac) {
        this.interfaceName = interfaceName;
        this.mac = mac.bits();
    }

    @Override
    public String interfaceName() {
        return interfaceName;
    }

    @Override
    public FrameVerdict respond(byte[] frame, int length, AnnouncedAddresses announced, byte[] reply) {
        FrameVerdict format = ArpView.validate(frame, length);
        if (format != FrameVerdict.VALID) {
            return format;
        }
        FrameVerdict verdict = decide(frame, announced);
        if (verdict == FrameVerdict.REPLY) {
            ArpWriter.reply(
                    reply, frame, announced.mac(0, IpMap.lowOfIpv4(ArpView.targetIp(frame)), interfaceName, mac));
            EthernetFrame.writeSource(reply, mac);
        }
        return verdict;
    }

    @Override
    public boolean isForeignClaim(byte[] frame, int length, AnnouncedAddresses announced) {
        // A frame that another host sends on behalf of this interface is a claim too.
        if (ArpView.validate(frame, length) != FrameVerdict.VALID || EthernetFrame.source(frame) == mac) {
            return false;
        }
        int operation = ArpView.operation(frame);
        int sender = ArpView.senderIp(frame);
        return (operation == ArpView.REQUEST || operation == ArpView.REPLY)
                && sender != 0
                && (operation == ArpView.REPLY || announced.watches(0, IpMap.lowOfIpv4(sender)));
    }

    @Override
    public int replyLength() {
        return EthernetFrame.MIN_LENGTH;
    }

    private FrameVerdict decide(byte[] frame, AnnouncedAddresses announced) {
        if (isOwn(frame)) {
            return FrameVerdict.OWN_FRAME;
        }
        if (ArpView.operation(frame) != ArpView.REQUEST) {
            return FrameVerdict.NOT_A_REQUEST;
        }
        // Kernels send a unicast request before a cache entry expires.
        long destination = EthernetFrame.destination(frame);
        if (destination != mac && destination != MacAddress.BROADCAST.bits()) {
            return FrameVerdict.OTHER_DESTINATION;
        }
        if (ArpView.isGratuitous(frame)) {
            return FrameVerdict.GRATUITOUS;
        }
        Presence presence = announced.presence(0, IpMap.lowOfIpv4(ArpView.targetIp(frame)), interfaceName);
        return switch (presence) {
            case HERE -> FrameVerdict.REPLY;
            case ELSEWHERE -> FrameVerdict.OTHER_INTERFACE;
            case NOWHERE -> FrameVerdict.NOT_ANNOUNCED;
        };
    }

    private boolean isOwn(byte[] frame) {
        return EthernetFrame.source(frame) == mac || ArpView.senderMac(frame) == mac;
    }
}
