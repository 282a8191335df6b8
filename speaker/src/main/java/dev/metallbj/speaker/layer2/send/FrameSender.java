package dev.metallbj.speaker.layer2.send;

import dev.metallbj.config.IpAddress;
import dev.metallbj.speaker.layer2.packet.ArpWriter;
import dev.metallbj.speaker.layer2.packet.EthernetFrame;
import dev.metallbj.speaker.layer2.packet.MacAddress;
import dev.metallbj.speaker.layer2.packet.NdpWriter;
import dev.metallbj.speaker.layer2.probe.Target;
import dev.metallbj.speaker.netlink.Link;
import java.util.Optional;

/**
 * Writes claims and probes, and sends each one immediately. Nothing is sent unless the target's interface is open for
 * the family of its IP. Owned by the announcer's loop thread.
 */
public final class FrameSender {
    private final OpenLinks links;
    private final byte[] arp = new byte[EthernetFrame.MIN_LENGTH];
    private final byte[] ndp = new byte[NdpWriter.LENGTH];

    public FrameSender(OpenLinks links) {
        this.links = links;
    }

    /**
     * Sends a unicast probe. IPv4 uses the unspecified sender address (RFC 5227 section 2.1.1). IPv6 uses the
     * interface's address, because the reply would otherwise be multicast (RFC 4861 section 7.2.4).
     */
    void sendProbe(Target target, MacAddress destination) {
        IpAddress ip = target.ip();
        link(target).ifPresent(link -> {
            long own = link.mac().bits();
            if (ip.isV4()) {
                ArpWriter.probe(arp, destination.bits(), own, ip.v4Bits());
            } else {
                IpAddress source = link.linkLocal().orElseThrow();
                NdpWriter.unicastSolicitation(
                        ndp, destination.bits(), own, source.high(), source.low(), ip.high(), ip.low());
            }
            send(link, ip.isV4() ? arp : ndp);
        });
    }

    /** Broadcasts a probe from the unspecified address (RFC 5227 section 2.1.1, RFC 4862 section 5.4.2). */
    void broadcastProbe(Target target) {
        IpAddress ip = target.ip();
        if (ip.isV4()) {
            sendProbe(target, MacAddress.BROADCAST);
            return;
        }
        link(target).ifPresent(link -> {
            NdpWriter.duplicateAddressDetection(ndp, link.mac().bits(), ip.high(), ip.low());
            links.send(link.index(), ndp, NdpWriter.SHORT_LENGTH);
        });
    }

    /**
     * Sends a claim to one speaker only.
     *
     * @param owner the MAC address to claim the IP for; empty for this interface's own
     */
    void sendClaim(Target target, Optional<MacAddress> owner, MacAddress destination) {
        link(target).ifPresent(link -> {
            byte[] frame =
                    writeClaim(link, target.ip(), owner.orElse(link.mac()).bits(), false);
            EthernetFrame.writeDestination(frame, destination.bits());
            send(link, frame);
        });
    }

    /**
     * Broadcasts a claim. Returns whether the kernel accepted it.
     *
     * @param asRequest whether a gratuitous ARP has the form of a request
     */
    boolean broadcastClaim(Link link, IpAddress ip, long mac, boolean asRequest) {
        return send(link, writeClaim(link, ip, mac, asRequest));
    }

    private byte[] writeClaim(Link link, IpAddress ip, long mac, boolean asRequest) {
        if (!ip.isV4()) {
            IpAddress source = link.linkLocal().orElseThrow();
            NdpWriter.unsolicitedAdvertisement(ndp, mac, source.high(), source.low(), ip.high(), ip.low());
            return ndp;
        }
        if (asRequest) {
            ArpWriter.gratuitousRequest(arp, mac, ip.v4Bits());
        } else {
            ArpWriter.gratuitousReply(arp, mac, ip.v4Bits());
        }
        return arp;
    }

    private Optional<Link> link(Target target) {
        return links.open(target.ip().family()).stream()
                .filter(link -> link.name().equals(target.interfaceName()))
                .findFirst();
    }

    private boolean send(Link link, byte[] frame) {
        EthernetFrame.writeSource(frame, link.mac().bits());
        return links.send(link.index(), frame, frame.length);
    }
}
