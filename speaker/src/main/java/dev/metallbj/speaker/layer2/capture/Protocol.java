package dev.metallbj.speaker.layer2.capture;

import dev.metallbj.config.Cidr;
import dev.metallbj.speaker.layer2.packet.ArpResponder;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.NdpResponder;
import dev.metallbj.speaker.layer2.packet.Responder;
import dev.metallbj.speaker.netlink.Link;
import java.util.List;

/** The two captured protocols and their differences. */
enum Protocol {
    /** IPv4 (RFC 826). It ends at byte 42, and a proof frame with a priority tag at byte 115. */
    ARP(115),
    /** IPv6 (RFC 4861). With one option it ends at byte 86; there may be more. */
    NDP(128);

    private final int snapLength;

    Protocol(int snapLength) {
        this.snapLength = snapLength;
    }

    /** Returns the capture length in bytes. The shorter it is, the more frames the ring buffer holds during a stall. */
    int snapLength() {
        return snapLength;
    }

    /** Returns the protocol of an outgoing frame. */
    static Protocol of(byte[] frame) {
        return EthernetFrame.etherType(frame) == EthernetFrame.TYPE_IPV6 ? NDP : ARP;
    }

    /** Returns the kernel filter in pcap-filter(7) syntax. Pure. */
    String filter(List<Cidr> blocks) {
        return switch (this) {
            case ARP -> KernelFilter.arp(CoveringPrefixes.of(blocks, KernelFilter.MAX_PREFIXES));
            case NDP -> KernelFilter.ndp(CoveringPrefixes.of(blocks, KernelFilter.MAX_PREFIXES));
        };
    }

    /** Creates the responder for an interface that {@link Link#carries} this family. */
    Responder responder(Link link) {
        return switch (this) {
            case ARP -> new ArpResponder(link.name(), link.mac());
            case NDP ->
                new NdpResponder(link.name(), link.mac(), link.linkLocal().orElseThrow());
        };
    }
}
